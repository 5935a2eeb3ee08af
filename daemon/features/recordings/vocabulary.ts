// The words that a recording may repeat from a text of a device. A word belongs here only if it speaks of
// machines, paper or counting. They are in lower case and without accents.

const makes = `aficio altalink apeos apeospro apeosport bizhub brother canon comcolor copystar dell deskjet develop
  docucentre ecosys envy epson fuji fujifilm gestetner hewlett hp imageclass imagepress imagerunner ineo
  konica kyocera lanier laserjet lexmark maxify minolta nashuatec nrg officejet oki olivetti packard pagewide
  pantum phaser photosmart pixma primelink ricoh riso samsung savin scanjet sensys sharp studio taskalfa toshiba
  utax versalink workcentre workforce xerox adv advance cs dx enterprise example flow generic im ir laser managed
  mfp mobile mp plus pro series simulated smart sp ta designjet docuprint dsm ecotank gx ii iii imageforce imagio
  infotec ipsio isc iv jpn ld mita multifunction oce varioprint vi vii xpress`;

const counting = `all and application bw by copier copies copy count counter counters coverage development
  document double dual duplex economy email facsimile fax faxes filing ftp full hdd image images impression
  impressions in internet job jobs large life list machine mail mode network no of off on one or other others out
  over page pages print printed printer printing prints receive received report scan scanned scanner scans send
  sent server sheet sheets side sided sides simplex single size small to total transmission twin two usb
  autres compteur copie copieur couleurs de deux envoi envois et imprimante numerisation recto telecopie verso
  drucker gesamt kopie kopien kopierer zahler copia copias copiadora copiar copiatrice kopieren col`;

const supplies = `belt bias bk black bottle box cartridge cl cleaner cmy cmyk collection color colored colour
  consumed container cyan developer drum filled filter fuser fusing gray grayscale grey greyscale imaging ink is
  kit magenta maintenance mono monochrome ozone percent pgbk photoconductive receptacle retard roller second
  staples supply tank that toner transfer tri unit unknown waste white yellow blanc cartouche couleur encre jaune
  noir noire tambour trichromie usage farbe gelb schwarz kleur`;

const papers = `adf advanced alternate auto automatic banner bin bond booklet bottom brochure bypass capacity card
  cardstock cassette center coated com continuous cotton cover custom default disc dl dlt down drawer edge envelope
  everyday executive extra face feed feeder film fine finisher fold folio front gloss glossy gsm heavy high index
  inkjet inner intermediate intray iso jis jisb label labels landscape lct ledger left legal letter letterhead light
  long lower mailbox main manual matte max media mid middle min mptray multi non none normal opaque optional output paper
  pass pc photo photographic plain plainorrecycled port portrait postcard premium preprinted prepunched punch
  purpose rear recycled regular removable right roll rough saddle select semi shift short source special sra stacker standard
  staple statement stationery stitch sys tabloid thick thin top transparency tray trays type unspecified up upper
  archive current foolscap greeting luster oficio presentation specialty square stapler thicker tough universal
  weight wide bac magasin manuel papier fach kassette`;

const states = `closed device door empty error false idle jam jpeg low missing open pcl pclm pclxl pdf postscript ps
  pwg raster ready replace service sleep tiff timed true urf xps`;

export const vocabulary: ReadonlySet<string> = new Set(
  [makes, counting, supplies, papers, states].flatMap((words) => words.split(/\s+/)),
);
