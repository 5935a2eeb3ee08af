# A window of QtWebEngine or QtWebKit. Reads one command a line, and answers each with a line of JSON.
import json
import sys

from PyQt5.QtCore import QSocketNotifier, QUrl
from PyQt5.QtWidgets import QApplication

is_webkit = sys.argv[1] == "qtwebkit"
if is_webkit:
    from PyQt5.QtWebKitWidgets import QWebView as View
else:
    from PyQt5.QtWebEngineWidgets import QWebEngineView as View


def answer(value):
    print(json.dumps(value), flush=True)


def answer_load(succeeded):
    view.loadFinished.disconnect()
    answer(succeeded)


def obey():
    line = sys.stdin.readline()
    if not line:
        return app.quit()
    command, argument = json.loads(line)
    if command == "open":
        view.loadFinished.connect(answer_load)
        view.load(QUrl(argument))
    elif command == "resize":
        answer(view.resize(argument["width"], argument["height"]))
    elif command == "picture":
        answer(view.grab().save(argument))
    elif is_webkit:
        answer(view.page().mainFrame().evaluateJavaScript(argument))
    else:
        view.page().runJavaScript(argument, answer)


app = QApplication(sys.argv)
view = View()
view.show()
commands = QSocketNotifier(sys.stdin.fileno(), QSocketNotifier.Read)
commands.activated.connect(obey)
app.exec_()
