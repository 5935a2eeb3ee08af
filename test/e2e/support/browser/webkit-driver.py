# Drives QtWebKit at 800 x 480 with scripts off, by mouse and keyboard. Answers each line of JSON with the page's state.
import json
import sys

from PyQt5.QtCore import QEventLoop, Qt, QTimer, QUrl
from PyQt5.QtTest import QTest
from PyQt5.QtWebKit import QWebSettings
from PyQt5.QtWebKitWidgets import QWebView
from PyQt5.QtWidgets import QApplication

app = QApplication(["webkit", "-platform", "offscreen"])
view = QWebView()
view.settings().setAttribute(QWebSettings.JavascriptEnabled, False)
view.resize(800, 480)
view.show()
frame = view.page().mainFrame()
deadline = QTimer(singleShot=True, interval=30_000)
loads = []
view.loadStarted.connect(lambda: loads.append("started"))
view.loadFinished.connect(lambda _: loads.append("finished"))


def click(selector):
    # A new page ignores touches for a moment, such as the second of a double tap.
    QTest.qWait(800)
    element = frame.findFirstElement(selector)
    if element.isNull():
        sys.exit(f"no {selector} in: {frame.toPlainText()}")
    QTest.mouseClick(view, Qt.LeftButton, pos=element.geometry().center())


def type_text(text):
    click("input.field")
    QTest.keyClicks(view, text)


loading_commands = {
    "open": lambda address: view.load(QUrl(address)),
    "html": view.setHtml,
    "press": lambda label: click(f'input[value^="{label}"]'),
    "enter": lambda _: QTest.keyClick(view, Qt.Key_Return),
    "back": lambda _: view.back(),
    "await-reload": lambda _: None,
}
other_commands = {"type": type_text, "picture": lambda file: view.grab().save(file)}

for line in sys.stdin:
    name, argument = json.loads(line)
    loads.clear()
    (loading_commands | other_commands)[name](argument)
    deadline.start()
    while name in loading_commands and loads[-1:] != ["finished"]:
        if not deadline.isActive():
            sys.exit(f"no page came after: {frame.toPlainText()}")
        app.processEvents(QEventLoop.WaitForMoreEvents)
    text = " ".join(frame.toPlainText().split())
    size = frame.contentsSize()
    print(json.dumps({"text": text, "fits": size.width() <= 800 and size.height() <= 480}), flush=True)
