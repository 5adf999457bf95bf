// `samsa help PAGE`, and the help of the commands whose names it shares.
#include "models/manual/page_text.h"
#include "tests/support/command.h"
#include "tests/support/test_registry.h"

#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;

class ManualCommandTest : public QObject {
    Q_OBJECT

    static QString help(const QString& words, int expectedCode = 0) {
        const auto outcome = tests::samsa((u"help "_s + words).split(u' '));
        return outcome.code == expectedCode ? QString::fromUtf8(outcome.out + outcome.err)
                                            : u"exit code %1"_s.arg(outcome.code);
    }

private slots:
    void aPageIsWrappedAndItsLinksAreCommands() {
        const auto page = models::manual::pageFrom(u"a"_s, uR"(# Title

See *the* [lab](lab.md#chaos) and `x * y`,
or [a site](https://kafka.example).

![A picture](pictures/a.png)

1. An item that is too long for one line.
   - Inner

```sh
samsa --a-line-that-is-never-broken-anywhere 1
```

| key | meaning |
|---|---|
| `a\|b` | Either the first or else the second |
)"_s);
        const auto commandFor = [](const models::manual::Target& target) {
            return u"help %1 %2"_s.arg(target.page, target.section);
        };
        QCOMPARE(models::manual::pageText(page, page.blocks, {32, commandFor}), uR"(Title
=====

See the lab (help lab chaos) and
`x * y`, or a site
(https://kafka.example).

1. An item that is too long for
   one line.
    - Inner

    samsa --a-line-that-is-never-broken-anywhere 1

key    meaning
-----  -------------------------
`a|b`  Either the first or else
       the second
)"_s);
    }

    void aCommandsHelpIsBrokenAgainForANarrowColumn() {
        const QString head = u"Usage: samsa x\n"_s + u"  --all"_s.leftJustified(30);
        const QString nextLine = u'\n' + QString(30, u' ');
        QCOMPARE(
            models::manual::fitCommandHelp(head + u"Lists every topic that the cluster"_s + nextLine + u"has."_s, 56),
            head + u"Lists every topic that the"_s + nextLine + u"cluster has."_s);
    }

    void everyListedCommandPrintsItsPage() {
        const QRegularExpression entry(uR"(^  samsa help ((?:manual )?\S+) +(.+)$)"_s,
                                       QRegularExpression::MultilineOption);
        qsizetype listed = 0;
        for (const auto& match : entry.globalMatch(help(u"manual"_s))) {
            QCOMPARE(help(match.captured(1)).section(u'\n', 0, 0), match.captured(2));
            ++listed;
        }
        QCOMPARE(listed, models::manual::pageNames(models::manual::installedFolder().value()).size());
        QVERIFY(tests::samsa({u"--help"_s}).out.contains("samsa help manual"));
    }

    void oneSectionCanBePrinted() {
        const QString entry = help(u"settings retention.ms"_s);
        QVERIFY2(entry.startsWith(u"retention.ms\n") && entry.contains(u"604800000") && entry.count(u'\n') < 12,
                 qPrintable(entry));
    }

    void aCommandKeepsItsHelpAndNamesThePage() {
        for (const QString& name : {u"commands"_s, u"send"_s, u"backups"_s}) {
            const QString text = help(name);
            QVERIFY2(text.contains(name == u"commands" ? u"samsa topic VERB"_s : u"Usage: samsa "_s), qPrintable(text));
            QVERIFY2(text.endsWith(u"samsa help manual %1\n"_s.arg(name)), qPrintable(text));
        }
        QVERIFY(help(u"topic"_s).contains(u"Usage: samsa topic VERB"));
        QVERIFY(help(u"security acl list"_s).contains(u"Usage: samsa acl list")); // That is how rpk spells it.
    }

    void aTypoGetsAHint() {
        QVERIFY(help(u"frist-steps"_s, 2).contains(u"did you mean 'samsa help first-steps'?"));
        QVERIFY(help(u"topci"_s, 2).contains(u"did you mean 'samsa help topic'?"));
        QVERIFY(help(u"manual sendd"_s, 2).contains(u"did you mean 'samsa help manual send'?"));
        QVERIFY(help(u"settings topcs"_s, 2).contains(u"did you mean 'samsa help settings topics'?"));
    }
};

SAMSA_TEST(ManualCommandTest)
#include "manual_command_test.moc"
