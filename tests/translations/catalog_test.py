"""Tests translations/catalog.py."""
import contextlib
import io
import pathlib
import sys
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "translations"))
import catalog  # noqa: E402
from catalog import Message  # noqa: E402


class CatalogTest(unittest.TestCase):
    def setUp(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))

    def check(self, *messages, language="de", sources=None):
        path = catalog.path_of(language, self.folder)
        catalog.write(path, language, messages)
        with contextlib.redirect_stdout(io.StringIO()) as output:
            return catalog.check([path], sources, True), output.getvalue()

    def test_missing_texts_are_reported_and_pass(self):
        status, output = self.check(Message("A", "Open"), sources=[Message("A", "Open"), Message("A", "Newer")])
        self.assertEqual(status, 0)
        self.assertIn("'Newer' has no translation", output)
        self.assertIn("0 of 2 texts", output)

    def test_good_translations_pass(self):
        self.assertEqual(self.check(
            Message("A", "%1 of %2", forms=("%2: %1",)),
            Message("A", "%n topic(s)", is_plural=True, forms=("ein Topic", "%n Topics")),
            Message("A", "&View", forms=("&Ansicht",)))[0], 0)
        self.assertEqual(self.check(Message("A", "Use --file now", forms=("请使用--file选项",)),
                                    Message("A", "%n topic(s)", is_plural=True, forms=("%n 个主题",)),
                                    language="zh_CN")[0], 0)

    def test_broken_translations_fail(self):
        for source, forms in [("%1 of %2", ("%1",)), ("%1", ("%1 %2",)), ("%L1 ms", ("%1 ms",)),
                              ("<b>a</b>", ("<b>a",)), ("Run `samsa x`", ("`samsa y`",)), ("{{uuid}}", ("{{id}}",)),
                              ("Give --file", ("--datei",)), ("&View", ("Ansicht",)), ("Ctrl+N", ("Strg+N",)),
                              ("a\nb", ("a b",)), ("%n topic(s)", ("%n Topic",)), ("%n topic(s)", ("%n Topic", "")),
                              ("%n topic(s)", ("%n Topic", "Topics")), ("%n topic(s)", ("%n Topic(s)",) * 2),
                              ("%1 topic(s)", ("ein Topic", "%1 Topics"))]:
            with self.subTest(source=source, forms=forms):
                self.assertEqual(self.check(Message("A", source, "", "(s)" in source, forms))[0], 1)

    def test_packing_drops_what_is_broken_and_files_each_text_once(self):
        self.check(*[Message(context, "Open", forms=(text,)) for context, text in
                     [("A", "Öffnen"), ("B", "Öffnen"), ("C", "Offen")]], Message("A", "%1", forms=("x",)))
        catalog.pack(catalog.path_of("de", self.folder), self.folder / "out.ts")
        self.assertEqual(catalog.read(self.folder / "out.ts"),
                         [Message("*", "Open", forms=("Öffnen",)), Message("C", "Open", forms=("Offen",))])

    def test_a_sentence_keeps_its_translation_when_it_moves(self):
        known = [Message("Old", "Delete this topic", forms=("Dieses Topic löschen",)),
                 Message("Old", "Open", forms=("Offen",))]
        carried = catalog.carry_over([Message("New", "Delete this topic"), Message("New", "Open")], known, "de")
        self.assertEqual([each.forms for each in carried], [("Dieses Topic löschen",), ()])

    def test_the_explanations_are_those_of_the_settings_reference(self):
        explanations = catalog.setting_explanations(ROOT)
        reference = (ROOT / "docs/settings.md").read_text().replace("`", "").replace("\\", "")
        rows = [line for line in reference.splitlines() if line.startswith(("| log.", "| num.", "| segment."))]
        self.assertGreater(len(rows), 30)
        for row in rows:
            self.assertTrue(any(row.split(" | ")[-1].startswith(each) for each in explanations), row)


if __name__ == "__main__":
    unittest.main()
