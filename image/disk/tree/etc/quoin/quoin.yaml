# Settings of an appliance. Everything else is set in its console.
version: 1
listen:
  http: 0.0.0.0:80
  https: 0.0.0.0:443
  ipp: 0.0.0.0:631
  # Open only while a copier has sign-in on its panel.
  ldaps: 0.0.0.0:636
  ldap: 0.0.0.0:389
network:
  directory: /var/lib/quoin/network
updates:
  directory: /var/lib/quoin/updates
