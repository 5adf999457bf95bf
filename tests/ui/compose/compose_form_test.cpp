// The fields of the Compose page: what they say while the user types, and that stored messages keep their bytes.
#include "tests/support/test_registry.h"
#include "tests/ui/compose/compose_stage.h"
#include "ui/compose/part_file.h"

#include <QLineEdit>
#include <QTemporaryFile>
#include <QWheelEvent>

using namespace Qt::StringLiterals;
using tests::ComposeTab;

class ComposeFormTest : public QObject {
    Q_OBJECT
    std::unique_ptr<tests::ComposeCluster> m_cluster;

private slots:
    void initTestCase() {
        m_cluster = std::make_unique<tests::ComposeCluster>();
        QVERIFY(m_cluster->start({"notes", "keys", "packed", "numbers", "unknown"}));
    }
    void cleanupTestCase() { m_cluster.reset(); }

    void saysWhetherItIsJsonAndWhatTurnsItsOrder() {
        ComposeTab tab(*m_cluster);
        QVERIFY(tab.open(u"notes"_s));
        tab.write(u"{\"a\":1}"_s);
        QVERIFY(tab.settles());
        QVERIFY2(tab.said().contains(u"JSON, 7 B"), qPrintable(tab.said()));
        tab.write(u"plain words"_s);
        QVERIFY(tab.settles());
        QVERIFY(!tab.said().contains(u"JSON") && tab.editor()->problems().isEmpty());
        tab.write(u"{\n  \"a\": 1,\n  \"b\": nope\n}"_s);
        QVERIFY(tab.settles());
        QCOMPARE(tab.composer->check().problems.value(0).line, 3);
        QCOMPARE(tab.editor()->problems().value(0).tone, ui::theme::Tone::Warn);
        tab.write(u"{\"to\": \"\u202Emoc.elpmaxe\"}"_s);
        QVERIFY(tab.settles());
        QVERIFY2(tab.said().contains(u"U+202E at position 9"), qPrintable(tab.said()));
        tab.write(u"a\u2067b"_s, u"Key"_s);
        QVERIFY(tab.settles());
        QVERIFY2(tab.said().contains(u"U+2067 at position 2"), qPrintable(tab.said()));
    }

    void nullsBase64AndTheTimestampAreSent() {
        ComposeTab tab(*m_cluster);
        QVERIFY(tab.open(u"notes"_s));
        QVERIFY(!tab.next().key);
        QTest::keyClicks(tab.editor(u"Key"_s), u"/w=="_s);
        tab.click(u"Tombstone"_s);
        QVERIFY2(tab.said().contains(u"Sends a null value. Nothing is deleted."), qPrintable(tab.said()));
        QCOMPARE(tab.next().key, std::optional(QByteArray("/w==")));
        tab.choose(u"Key format"_s, u"Base64"_s);
        QTest::keyClicks(tab.named<QLineEdit>(u"Header name"_s), u"trace"_s);
        tab.choose(u"Header value format"_s, u"Null"_s);
        auto* timestamp = tab.named<QLineEdit>(u"Timestamp"_s);
        QTest::keyClicks(timestamp, u"2026-01-31 x"_s);
        QCOMPARE(tab.action(u"message"_s)->refusal(), u"Fix the timestamp to send."_s);
        QTest::keyClick(timestamp, Qt::Key_Backspace);
        QTest::keyClicks(timestamp, u"14:05 UTC"_s);
        QVERIFY(!timestamp->isVisible() && tab.said().contains(u"timestamp 2026-01-31 14:05 UTC"));
        const auto sent = tab.send();
        QVERIFY2(sent, qPrintable(tab.notices.join(u'|')));
        QCOMPARE(sent->key, std::optional(QByteArray("\xff")));
        QVERIFY(!sent->value && sent->headers.size() == 1 && !sent->headers[0].value);
        QCOMPARE(sent->headers[0].name, "trace");
        QCOMPARE(sent->timestampMs, 1'769'868'300'000);
        QCOMPARE(tab.plansShown, 1); // A tombstone is warned about.
    }

    void aBlankRowIsNoHeader() {
        ComposeTab tab(*m_cluster);
        QVERIFY(tab.open(u"notes"_s));
        auto* name = tab.named<QLineEdit>(u"Header name"_s);
        QTest::keyClicks(name, u"a"_s);
        tab.click(u"Add a header"_s);
        QCOMPARE(tab.next().headers.size(), 1);
        auto* second = qobject_cast<QLineEdit*>(tab.window.focusWidget());
        QVERIFY(second != nullptr && second != name);
        QTest::keyClicks(second, u"b"_s);
        tab.named<QPushButton>(u"Remove the header"_s)->click();
        QVERIFY(tab.next().headers.size() == 1 && name->text() == u"b");
        name->selectAll();
        QTest::keyClick(name, Qt::Key_Delete);
        QVERIFY(tab.composer->draft().headers.isEmpty() && name->isVisible());
    }

    void aMessageKeepsItsPartitionUntilItsKeyChanges() {
        ComposeTab tab(*m_cluster);
        int partition = -1;
        for (const char* key : {"other", "old"}) {
            const auto place = m_cluster->store("keys", key, "value");
            partition = place[u"partition"_s].toInt();
            QVERIFY(tab.open(u"keys"_s, place));
            QCOMPARE(tab.composer->draft().partition, partition);
        }
        tab.write(u"new"_s, u"Key"_s);
        QCOMPARE(tab.composer->draft().partition, -1);
        tab.write(u"old"_s, u"Key"_s);
        QCOMPARE(tab.named<QComboBox>(u"Partition"_s)->currentText(), u"Partition %1"_s.arg(partition));
        tab.choose(u"Partition"_s, u"Partition 2"_s);
        tab.write(u"new"_s, u"Key"_s);
        QCOMPARE(tab.composer->draft().partition, 2);

        const auto before = tab.composer->draft();
        for (const auto& name : {u"Topic"_s, u"Partition"_s, u"Value format"_s}) {
            auto* box = tab.named<QComboBox>(name);
            box->clearFocus();
            QWheelEvent wheel({5, 5}, {5, 5}, {}, {0, -120}, Qt::NoButton, Qt::NoModifier, Qt::NoScrollPhase, false);
            QCoreApplication::sendEvent(box, &wheel);
            QVERIFY2(!wheel.isAccepted() && box->focusPolicy() != Qt::WheelFocus, qPrintable(name));
        }
        QVERIFY(tab.composer->draft() == before);
    }

    void aMessageOfAnotherFormatIsEditedAsJson() {
        const QByteArray packed("\x82\xa2id\x07\xa1n\xc4\x01\xff", 10);
        ComposeTab tab(*m_cluster);
        QVERIFY(tab.open(u"packed"_s, m_cluster->store("packed", "{{uuid}}\r\n", packed, {{"h", "{{now}}"}})));
        QCOMPARE(tab.value(), u"{\n  \"id\": 7,\n  \"n\": \"/w==\"\n}"_s);
        QCOMPARE(tab.next().value, std::optional(packed));
        QVERIFY(tab.page->workInProgress().isEmpty());
        tab.write(u"{\"id\": 8, \"n\": \"?\"}"_s);
        QVERIFY(tab.settles());
        QVERIFY2(tab.said().contains(u"n must be bytes as base64"), qPrintable(tab.said()));
        QVERIFY(!tab.action(u"message"_s)->isEnabled());
        tab.write(u"{\"id\": 8, \"n\": \"/w==\"}"_s);
        const auto sent = tab.send();
        QVERIFY(sent);
        QCOMPARE(sent->value, std::optional(QByteArray(packed).replace('\x07', '\x08')));
        QCOMPARE(sent->key, std::optional(QByteArray("{{uuid}}\r\n")));
        QCOMPARE(sent->headers.value(0).value, std::optional(QByteArray("{{now}}")));
    }

    void binaryNumbersAreEditedAsNumbers() {
        ComposeTab tab(*m_cluster);
        const QByteArray three("\0\0\0\3", 4), large(200'000, 'x');
        QVERIFY(tab.open(u"numbers"_s, m_cluster->store("numbers", "k", large + '\xff', {{"attempts", three}})));
        QVERIFY(tab.editor()->isTooLongToShow() && tab.next().value == large + '\xff');
        auto* field = tab.named<QLineEdit>(u"Header value"_s);
        QCOMPARE(field->text(), u"3"_s);
        field->selectAll();
        QTest::keyClicks(field, u"258"_s);
        QCOMPARE(tab.next().headers.value(0).value, std::optional(QByteArray("\0\0\1\2", 4)));
        QTest::keyClicks(field, u"0000000"_s);
        QVERIFY(tab.settles());
        QCOMPARE(tab.action(u"message"_s)->refusal(), u"Fix header 1 to send."_s);
    }

    void anUncheckedEditIsSaid() {
        ComposeTab tab(*m_cluster);
        QVERIFY(tab.open(u"unknown"_s, m_cluster->store("unknown", "k", QByteArray("\0\0\0\0\7", 5) + "{\"a\":1}")));
        tab.write(u"{\"a\":2}"_s);
        QVERIFY(tab.settles());
        QVERIFY2(tab.said().contains(u"The edit was not checked"), qPrintable(tab.said()));
        QVERIFY(tab.action(u"message"_s)->isEnabled());
    }

    void aFileKeepsItsBytes() {
        for (const QByteArray& bytes : {"{{uuid}}\n"_ba, "a\r\nb"_ba, "\xef\xbb\xbf{}"_ba, "\xff\xfe"_ba}) {
            QTemporaryFile file;
            QVERIFY(file.open() && file.write(bytes) == bytes.size() && file.flush());
            const auto part = ui::compose::partFromFile(file.fileName(), {});
            QVERIFY(part);
            const auto preview = models::compose::previewDraft({.value = *part}, {}, 1);
            QCOMPARE(preview.rows.value(0).record.value_or(models::client::Record()).value, std::optional(bytes));
        }
        QVERIFY(!ui::compose::partFromFile(QDir::tempPath(), {}));
    }
};

SAMSA_TEST(ComposeFormTest)
#include "compose_form_test.moc"
