// Writes the Basic macro that opens a document, leaves out what its own program would not print, and exports the PDF.
// It works on the loaded document, so each rule holds for every format. The document's own macros never run.
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { SheetSetup } from "./excel-printing.ts";

const macro = String.raw`
Dim doc

Sub Main
  ' An error ends Export, so that no PDF shows what should have been left out. LibreOffice must end in any case.
  On Error Resume Next
  Export
  doc.close(True)
  StarDesktop.terminate()
End Sub

Sub Export
  DisableMacros
  doc = StarDesktop.loadComponentFromURL(Environ("QUOIN_SOURCE"), "_blank", 0, Array( _
    Named("Hidden", True), Named("AsTemplate", False), _
    Named("MacroExecutionMode", com.sun.star.document.MacroExecMode.NEVER_EXECUTE), _
    Named("UpdateDocMode", com.sun.star.document.UpdateDocMode.NO_UPDATE)))
  doc.DocumentProperties.PrintDate = CDateToUnoDateTime(Now)
  If doc.supportsService("com.sun.star.sheet.SpreadsheetDocument") Then
    filter = "calc_pdf_Export"
    PrepareSheets
  ElseIf doc.supportsService("com.sun.star.text.GenericTextDocument") Then
    filter = "writer_pdf_Export"
    HideUnprinted(doc.DrawPage)
    DropFolder(doc.TextFields)
  Else
    filter = "impress_pdf_Export"
    For Each page In doc.DrawPages : HideUnprinted(page) : Next
    For Each page In doc.MasterPages : HideUnprinted(page) : Next
  End If
  doc.storeToURL(Environ("QUOIN_TARGET"), Array(Named("FilterName", filter)))
End Sub

' The profile cannot have this setting from the start, because LibreOffice 26 would then not run this macro either.
Sub DisableMacros
  settings = createUnoService("com.sun.star.configuration.ConfigurationProvider").createInstanceWithArguments( _
    "com.sun.star.configuration.ConfigurationUpdateAccess", _
    Array(Named("nodepath", "/org.openoffice.Office.Common/Security/Scripting")))
  settings.DisableMacrosExecution = True
  settings.commitChanges()
End Sub

Function Named(key, value)
  Named = New com.sun.star.beans.PropertyValue
  Named.Name = key
  Named.Value = value
End Function

Function Has(item, key)
  Has = item.PropertySetInfo.hasPropertyByName(key)
End Function

Sub HideUnprinted(shapes)
  For Each shape In shapes
    If Has(shape, "Printable") Then If Not shape.Printable Then shape.Visible = False
    If shape.ShapeType = "com.sun.star.drawing.GroupShape" Then HideUnprinted(shape)
  Next
End Sub

' The file's folder is a temporary one.
Sub DropFolder(fields)
  For Each field In fields
    If Has(field, "FileFormat") Then If field.FileFormat < com.sun.star.text.FilenameDisplayFormat.NAME Then _
      field.FileFormat = com.sun.star.text.FilenameDisplayFormat.NAME_AND_EXT
  Next
End Sub

Sub PrepareSheets
  doc.IsChangeReadOnlyEnabled = True
  doc.IsAdjustHeightEnabled = False
  For Each argument In doc.Args
    If argument.Name = "FilterName" Then isCalcs = argument.Value Like "calc8*" Or argument.Value Like "OpenDocument*"
  Next
  For n = 0 To doc.Sheets.Count - 1
    sheet = doc.Sheets(n)
    style = doc.StyleFamilies.PageStyles.getByName(sheet.PageStyle)
    ' The export includes a hidden sheet if it has a print area, and no sheet that has an empty one.
    If Mid(hidden, n + 1, 1) = "1" Or Not sheet.IsVisible Then sheet.setPrintAreas(Array())
    HideUnprinted(sheet.DrawPage)
    ' Calc always prints open notes, and adds a page of all notes where Excel prints only the open ones.
    If Not isCalcs And Mid(notesAtEnd, n + 1, 1) <> "1" Then style.PrintAnnotations = False
    If Not isCalcs And Mid(openNotes, n + 1, 1) <> "1" Then
      For Each note In sheet.Annotations
        If note.IsVisible Then note.IsVisible = False
      Next
    End If
    isBlack = Mid(black, n + 1, 1) = "1"
    PrepareHeaders(style, isBlack)
    If isBlack Then BlackenSheet(sheet)
  Next
End Sub

Sub PrepareHeaders(style, isBlack)
  For Each entry In style.PropertySetInfo.Properties
    If entry.Name Like "*Page*erContent" Then
      content = style.getPropertyValue(entry.Name)
      For Each part In Array(content.LeftText, content.CenterText, content.RightText)
        DropFolder(part.TextFields)
        If isBlack Then BlackenText(part)
      Next
      style.setPropertyValue(entry.Name, content)
    End If
  Next
End Sub

' Excel's page setting "Black and white": text and lines are black, nothing is filled, and pictures are grey.
Sub BlackenSheet(sheet)
  For Each cells In sheet.UniqueCellFormatRanges : BlackenCells(cells) : Next
  For Each cell In sheet.queryContentCells(com.sun.star.sheet.CellFlags.FORMATTED).Cells
    BlackenText(cell)
  Next
  For Each rules In sheet.ConditionalFormats.ConditionalFormats
    For n = 0 To rules.Count - 1
      rule = rules.getByIndex(n)
      If Has(rule, "StyleName") Then rule.StyleName = BlackStyle(rule.StyleName)
    Next
  Next
  BlackenShapes(sheet.DrawPage)
End Sub

' Sheets share their styles, so a style gets a black twin.
Function BlackStyle(parent)
  twin = parent & " in black"
  BlackStyle = twin
  If doc.StyleFamilies.CellStyles.hasByName(twin) Then Exit Function
  style = doc.createInstance("com.sun.star.style.CellStyle")
  doc.StyleFamilies.CellStyles.insertByName(twin, style)
  style.ParentStyle = parent
  BlackenCells(style)
End Function

Sub BlackenCells(cells)
  cells.CharColor = 0
  cells.IsCellBackgroundTransparent = True
  For Each side In Array("TopBorder2", "BottomBorder2", "LeftBorder2", "RightBorder2", "DiagonalTLBR2", "DiagonalBLTR2")
    border = cells.getPropertyValue(side)
    If border.Color <> 0 Then border.Color = 0 : cells.setPropertyValue(side, border)
  Next
  ' A number format names a colour in its own language, such as [RED] or [COULEUR12].
  number = doc.NumberFormats.getByKey(cells.NumberFormat)
  plain = createUnoService("com.sun.star.sheet.FunctionAccess").callFunction("REGEX", _
    Array(number.FormatString, "\[\p{Lu}{3,}\d*\]", "", "g"))
  If plain = number.FormatString Then Exit Sub
  key = doc.NumberFormats.queryKey(plain, number.Locale, False)
  If key < 0 Then key = doc.NumberFormats.addNew(plain, number.Locale)
  cells.NumberFormat = key
End Sub

Sub BlackenText(item)
  cursor = item.createTextCursor()
  cursor.gotoStart(False)
  cursor.gotoEnd(True)
  cursor.CharColor = 0
End Sub

Sub BlackenShapes(shapes)
  For n = shapes.Count - 1 To 0 Step -1
    shape = shapes.getByIndex(n)
    Select Case Mid(shape.ShapeType, Len("com.sun.star.drawing.") + 1)
    Case "GroupShape"
      BlackenShapes(shape)
    Case "GraphicObjectShape"
      shape.GraphicColorMode = com.sun.star.drawing.ColorMode.GREYS
    Case "OLE2Shape" ' A chart has no grey mode, so its picture takes its place.
      picture = doc.createInstance("com.sun.star.drawing.GraphicObjectShape")
      shapes.add(picture)
      For Each key In Array("Graphic", "Transformation", "Visible", "ZOrder")
        picture.setPropertyValue(key, shape.getPropertyValue(key))
      Next
      picture.GraphicColorMode = com.sun.star.drawing.ColorMode.GREYS
      shape.Visible = False
    Case Else
      ' A filled shape still covers what lies under it.
      If Has(shape, "FillStyle") Then If shape.FillStyle <> 0 Then shape.FillStyle = 1 : shape.FillColor = &HFFFFFF
      If Has(shape, "LineColor") Then shape.LineColor = 0
      If shape.supportsService("com.sun.star.drawing.Text") Then BlackenText(shape)
    End Select
  Next
End Sub`;

/** Installs the macro in a profile's folder `user`, and returns the argument that runs it. */
export function writeExportMacro(user: string, sheets: readonly SheetSetup[]): string {
  // Each setting reaches Basic as a text with one digit for each sheet.
  const constants = (["hidden", "black", "openNotes", "notesAtEnd"] as const).map(
    (key) => `Const ${key} = "${sheets.map((sheet) => (sheet[key] ? 1 : 0)).join("")}"`,
  );
  const library = 'xmlns:library="http://openoffice.org/2000/library"';
  const files = {
    "script.xlc": `<library:libraries ${library}><library:library library:name="Standard"/></library:libraries>`,
    "Standard/script.xlb": `<library:library ${library} library:name="Standard"><library:element library:name="Printing"/></library:library>`,
    "Standard/Printing.xba": `<script:module xmlns:script="http://openoffice.org/2000/script" script:name="Printing"><![CDATA[${constants.join("\n")}${macro}]]></script:module>`,
  };
  mkdirSync(join(user, "basic", "Standard"), { recursive: true });
  for (const [name, xml] of Object.entries(files)) writeFileSync(join(user, "basic", name), xml);
  return "macro:///Standard.Printing.Main";
}
