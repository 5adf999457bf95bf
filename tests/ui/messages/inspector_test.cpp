// One message decoded: the fields, the decoder's name, and the bytes of a field.
#include "models/messages/topic_decoding.h"
#include "tests/support/test_registry.h"
#include "ui/messages/decoder_choice.h"
#include "ui/messages/inspector.h"
#include "ui/messages/result_line.h"
#include "ui/theme/style.h"
#include "ui/widgets/button.h"

#include <QAbstractButton>
#include <QBoxLayout>
#include <QMenu>
#include <QTest>
#include <QTreeWidget>

using namespace models;
using namespace Qt::StringLiterals;
using ui::messages::DecoderChoice;
using ui::messages::Inspector;

namespace {
constexpr int kWaitMs = 20'000;
constexpr char kSchema[] =
    R"({"type":"record","name":"shop.Order","fields":[{"name":"total","type":"int"},{"name":"customer","type":"string"}]})";
} // namespace

class InspectorTest : public QObject {
    Q_OBJECT
    std::unique_ptr<messages::TopicDecoding> m_decoding;
    std::unique_ptr<Inspector> m_inspector;
    QTemporaryDir m_folder;

    static client::Record record(const QByteArray& value) {
        client::Record record;
        record.key = "o-1"_ba;
        record.value = value;
        return record;
    }
    [[nodiscard]] QTreeWidgetItem* field(const QString& name) const {
        const auto found =
            m_inspector->findChild<QTreeWidget*>()->findItems(name, Qt::MatchExactly | Qt::MatchRecursive);
        return found.isEmpty() ? nullptr : found.first();
    }
    [[nodiscard]] QAction* decoder() const {
        return m_inspector->findChild<DecoderChoice*>()->findChild<QAction*>(QString(), Qt::FindDirectChildrenOnly);
    }

private slots:
    void theListDoesNotCoverAWrappedResultLine() {
        QWidget window;
        auto& card = *new QWidget(&window);
        auto* line = new ui::messages::ResultLine(&card);
        auto* list = new QWidget(&card);
        auto* column = new QVBoxLayout(&card);
        column->setSpacing(0);
        column->addWidget(line);
        column->addWidget(list, 1);
        QAction originals(u"Show the originals of the masked fields"_s);
        line->addShrinkingButton(&originals, {}, u"visible"_s);
        card.resize(900, 400);
        window.show();
        QVERIFY(QTest::qWaitForWindowExposed(&window));
        line->setText({.count = u"800 messages"_s, .sentence = u"loaded, and sorted by time. "_s.repeated(5)});
        card.resize(520, 400);
        QTRY_VERIFY(line->height() > 30);
        QTRY_COMPARE(list->y(), line->y() + line->height());
    }

    void initTestCase() { ui::theme::install(ui::theme::make(ui::theme::Scheme::Light)); }
    void init() {
        m_decoding = std::make_unique<messages::TopicDecoding>();
        m_inspector = std::make_unique<Inspector>();
        m_inspector->setSource(m_decoding.get());
        m_inspector->resize(1000, 400);
        m_inspector->setVisible(true);
    }
    void cleanup() { m_inspector.reset(); }

    void jsonIsThereAtOnce() {
        const auto message = record("{\"total\":612}");
        m_inspector->show(&message);
        QCOMPARE(field(u"total"_qs)->text(1), u"612"_qs);
        QVERIFY(decoder()->text().startsWith(u"JSON"_qs));
        QCOMPARE(field(u"Value"_s)->text(1), u"13 B"_s);
    }

    void aMissingKeyHasNoRow() {
        auto message = record("{}");
        m_inspector->show(&message);
        QVERIFY(!field(u"Key"_s)->isHidden());
        message.key.reset();
        m_inspector->show(&message);
        QVERIFY(field(u"Key"_s)->isHidden());
    }

    /// A schema file is chosen for the topic: fields, list and what is kept follow.
    void toolsWithoutRoomMoveIntoAMenu() {
        QAction first(u"A tool with a rather long name"_s), second(u"Another one with a long name"_s);
        for (auto* tool : {&first, &second})
            m_inspector->addTool(tool, {}, ui::theme::ButtonKind::Quiet);
        const auto shown = record("{}");
        m_inspector->show(&shown);
        m_inspector->resize(300, 400);
        const auto buttons = m_inspector->findChildren<QAbstractButton*>();
        auto* more = *std::ranges::find(buttons, u"\u22ef"_s, &QAbstractButton::text);
        QTRY_VERIFY(more->isVisible());
        more->click();
        QCOMPARE(m_inspector->findChild<QMenu*>()->actions(), QList<QAction*>{&second});
    }

    void aSchemaFileDecodes() {
        QFile file(m_folder.filePath(u"order.avsc"_qs));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(kSchema) > 0);
        file.close();
        const auto message = record("\x02\x08"
                                    "anna"_ba);
        m_inspector->show(&message);
        QSignalSpy chosen(m_decoding.get(), &messages::TopicDecoding::chosen);
        m_decoding->choose(false, {serdes::Format::Automatic, file.fileName(), {}});
        QCOMPARE(chosen.count(), 1);
        QTRY_VERIFY_WITH_TIMEOUT(field(u"customer"_qs) != nullptr, kWaitMs);
        QCOMPARE(field(u"customer"_qs)->text(1), u"anna"_qs);
        QVERIFY(decoder()->text().startsWith(u"Avro"_qs));
        QVERIFY(decoder()->toolTip().contains(u"order.avsc"_qs));
        (void)m_decoding->line(message, false, 300);
        QTRY_COMPARE_WITH_TIMEOUT(m_decoding->line(message, false, 300), u"{\"total\":1,\"customer\":\"anna\"}"_qs,
                                  kWaitMs);

        messages::TopicDecoding later;
        later.open({}, u"orders"_qs, m_decoding->kept());
        QCOMPARE(later.choice(false).schemaFile, file.fileName());
        QVERIFY(later.choice(true).isAutomatic());
    }

    void anotherDecoderIsOneClickAway() {
        const auto message = record("{\"total\":612}");
        m_inspector->show(&message);
        QMenu menu;
        m_inspector->findChild<DecoderChoice*>()->fill(&menu);
        for (auto* action : menu.actions())
            if (action->text() == u"Hex"_qs)
                action->trigger();
        QTRY_VERIFY_WITH_TIMEOUT(decoder()->text().startsWith(u"Hex"_qs), kWaitMs);
        QVERIFY(field(u"total"_qs) == nullptr);
    }

    void whyItIsNotDecodedIsSaid() {
        const auto message = record("\0\0\0\0\7\2\2a"_ba);
        m_inspector->show(&message);
        const auto says = [this] {
            for (const auto* label : m_inspector->findChildren<QLabel*>())
                if (label->isVisible() && label->text().contains(u"schema 7"_qs))
                    return true;
            return false;
        };
        QTRY_VERIFY_WITH_TIMEOUT(says(), kWaitMs);
    }

    void jsonWithAContentTypeIsShownWithoutAnEmptyFrame() {
        auto message = record(R"({"total":5})");
        message.headers = {{"content-type", "application/json"_ba}};
        m_inspector->show(&message);
        QVERIFY(field(u"total"_s) != nullptr);
        message.headers = {{"content-type", "avro/binary+0123"_ba}};
        QVERIFY(!m_decoding->isPlain(message, false));
    }
};

SAMSA_TEST(InspectorTest)
#include "inspector_test.moc"
