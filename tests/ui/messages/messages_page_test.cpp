// What is done with messages is done with those on the screen: the page never acts on rows of a topic that it has left.
#include "models/messages/message_reader.h"
#include "models/messages/message_window.h"
#include "models/replay/selection.h"
#include "models/session/cluster_session.h"
#include "models/session/first_topic.h"
#include "tests/support/fake_page_context.h"
#include "tests/support/session_filler.h"
#include "tests/support/test_registry.h"
#include "ui/messages/message_view.h"
#include "ui/messages/messages_page.h"
#include "ui/theme/style.h"

#include <QComboBox>
#include <QDateTime>
#include <QLineEdit>
#include <QTest>
#include <tuple>

using namespace models;
using namespace models::messages;
using namespace Qt::StringLiterals;
using ui::messages::MessagesPage;

namespace {

constexpr int kMessages = 30;
constexpr int kWaitMs = 20'000;

/// Answers at once: thirty messages in partition 0 whose values name their topic. `silent`: it never answers.
class TopicSource : public RecordSource {
public:
    TopicSource(QString topic, bool silent, SourceHandler handler)
        : m_topic(std::move(topic))
        , m_silent(silent)
        , m_handler(std::move(handler)) {}
    void start() override {}
    void stop() override { m_silent = true; }
    void open(quint64 number, const OpenAt&, double, const QSet<int>&) override {
        if (!m_silent)
            m_handler.opened(number, Opened{{{0, {0, kMessages}}}, {{0, kMessages}}, {}});
    }
    void read(quint64 number, bool forward, const QList<Range>& ranges) override {
        QList<Piece> pieces;
        for (const auto& range : ranges) {
            Piece piece{range, range.to, {}, std::nullopt};
            for (qint64 offset = range.from; offset < range.to; ++offset) {
                client::Record record;
                record.partition = range.partition;
                record.offset = offset;
                record.timestampMs = 1'000'000 + offset;
                record.value = m_topic.toUtf8();
                piece.records.append(record);
            }
            pieces.append(piece);
        }
        if (!m_silent)
            m_handler.read(number, forward, pieces);
    }
    void watch(quint64, int) override {}

private:
    const QString m_topic;
    bool m_silent;
    SourceHandler m_handler;
};

} // namespace

class MessagesPageTest : public QObject {
    Q_OBJECT
    std::unique_ptr<session::ClusterSession> m_session;
    std::unique_ptr<tests::FakePageContext> m_context;
    replay::SelectionStore m_shelf;
    std::unique_ptr<MessagesPage> m_page;
    QSet<QString> m_silent; ///< topics whose messages never come

    [[nodiscard]] MessageWindow* rows() const {
        return m_page->findChild<MessageWindow*>(QString(), Qt::FindDirectChildrenOnly);
    }
    [[nodiscard]] QComboBox* choice(const char* name) const {
        for (auto* box : m_page->findChildren<QComboBox*>())
            if (box->accessibleName() == QLatin1String(name))
                return box;
        return nullptr;
    }
    void open(const QString& topic) { m_page->open({u"c-test"_qs, u"messages"_qs, topic, {}}); }
    bool shows(const QString& topic) {
        return QTest::qWaitFor(
            [&] { return rows()->rowCount() == kMessages && rows()->row(0).value == topic.toUtf8(); }, kWaitMs);
    }

private slots:
    void initTestCase() { ui::theme::install(ui::theme::make(ui::theme::Scheme::Light)); }
    void init() {
        session::SessionConfig config;
        config.key = config.name = u"c-test"_qs;
        config.client.bootstrapServers = u"127.0.0.1:1"_qs;
        m_session = std::make_unique<session::ClusterSession>(config);
        QVERIFY(session::SessionFiller::giveHandle(*m_session));
        session::TopicsSnapshot topics;
        for (const auto& name : {u"orders"_qs, u"payments"_qs}) {
            session::Topic topic;
            topic.name = name;
            for (int i = 0; i < 3; ++i)
                topic.partitions.append({i, 1, {1}, {1}});
            topics.rowOfName.insert(name, static_cast<int>(topics.topics.size()));
            topics.topics.append(topic);
        }
        session::SessionFiller::show(*m_session, {}, topics, {}, 1);
        session::SessionFiller::setState(*m_session, session::SessionState::Connected);
        m_silent.clear();
        m_context = std::make_unique<tests::FakePageContext>();
        m_page = std::make_unique<MessagesPage>(*m_context, m_session.get(),
                                                ui::messages::MessagesTools{nullptr, &m_shelf, nullptr});
        rows()->setSource([this](const client::ClientConfig&, const QString& topic, bool, SourceHandler handler) {
            return std::make_shared<TopicSource>(topic, m_silent.contains(topic), std::move(handler));
        });
        m_page->resize(1000, 700);
        m_page->show();
    }
    void cleanup() {
        m_page.reset();
        m_context.reset();
        m_session.reset();
    }

    /// "From time" chosen and left empty, then another topic: the old rows stood under the new heading, and were sent
    /// as its own.
    void anotherTopicStartsWithNothingOfTheOld() {
        open(u"orders"_qs);
        QVERIFY(shows(u"orders"_qs));
        auto* from = choice("Start from");
        from->setCurrentIndex(from->findText(u"From time"_qs));
        emit from->activated(from->currentIndex());
        auto* partitions = choice("Partitions");
        partitions->setCurrentIndex(2);
        emit partitions->activated(2);
        open(u"payments"_qs);
        for (int i = 0; i < rows()->rowCount(); ++i)
            QCOMPARE(rows()->row(i).value, QByteArray("payments"));
        QVERIFY(shows(u"payments"_qs));
        QCOMPARE(partitions->currentIndex(), 0); // that was a partition of the other one
    }

    /// While the messages of the new topic are on their way, or never come, nothing can be done with the old ones.
    void whatWasLeftCannotBeSent() {
        m_silent.insert(u"payments"_qs);
        open(u"orders"_qs);
        QVERIFY(shows(u"orders"_qs));
        auto* again = m_context->registry.find(u"messages.replay"_qs);
        auto* edit = m_context->registry.find(u"messages.edit"_qs);
        QVERIFY(again->isEnabled() && edit->isEnabled());
        open(u"payments"_qs);
        QCOMPARE(rows()->rowCount(), 0);
        QVERIFY(!again->isEnabled() && !edit->isEnabled());
        QVERIFY(m_page->findChild<ui::messages::MessageView*>()->current() == nullptr);
    }

    /// A copied link names the message, whichever partitions are listed, and brings it again.
    void aLinkLeadsToTheMessage() {
        open(u"orders"_qs);
        QVERIFY(shows(u"orders"_qs));
        ui::messages::MessageView* view = nullptr; // the list, not what a search found
        for (auto* one : m_page->findChildren<ui::messages::MessageView*>())
            view = one->window() == rows() ? one : view;
        QVERIFY(view && view->choose(0, 12));
        const auto link = ui::shell::Location::fromText(m_page->link().toText());
        QVERIFY(link);
        QCOMPARE(link->name, u"orders"_qs);
        QCOMPARE(link->view.value(u"partition"_qs), u"0"_qs);
        QCOMPARE(link->view.value(u"offset"_qs), u"12"_qs);
        view->choose(0, 3);
        m_page->open(*link); // another message of the topic that is open
        QTRY_VERIFY(view->current() && view->current()->offset == 12);
        open(u"payments"_qs);
        QVERIFY(shows(u"payments"_qs));
        m_page->open(*link);
        QTRY_VERIFY(view->current() && view->current()->offset == 12 && view->current()->value == "orders");
        QCOMPARE(choice("Partitions")->currentIndex(), 0);
    }

    void rowsGoWithTheirTopic() {
        const auto list = [this](const QString& id) {
            session::TopicsSnapshot topics;
            if (!id.isEmpty()) {
                topics.topics.resize(1);
                topics.topics[0].name = u"orders"_qs;
                topics.topics[0].id = id;
                topics.rowOfName.insert(u"orders"_qs, 0);
            }
            session::SessionFiller::show(*m_session, {}, topics, {}, 1);
        };
        open(u"orders"_qs);
        QVERIFY(shows(u"orders"_qs));
        m_silent = {u"orders"_qs};
        list(u"first"_qs); // Learning the ID changes nothing.
        QCOMPARE(rows()->rowCount(), kMessages);
        list({});
        QCOMPARE(rows()->rowCount(), 0);
        m_silent.clear();
        list(u"second"_qs);
        QVERIFY(shows(u"orders"_qs));
        m_silent = {u"orders"_qs};
        list(u"third"_qs);
        QCOMPARE(rows()->rowCount(), 0);
    }

    /// Nobody named one: the topic that was read last, else the one that most is written to.
    void theFirstTopicIsOneThatMatters() {
        session::TopicsSnapshot topics;
        for (const auto& [name, rate, internal] :
             {std::tuple(u"__consumer_offsets"_qs, 900.0, true), std::tuple(u"archive"_qs, 0.0, false),
              std::tuple(u"orders"_qs, 12.5, false)}) {
            session::Topic topic;
            topic.name = name;
            topic.internal = internal;
            topic.messagesPerSecond = rate;
            topics.rowOfName.insert(name, static_cast<int>(topics.topics.size()));
            topics.topics.append(topic);
        }
        QCOMPARE(session::firstTopic(topics, {}), u"orders"_qs);
        QCOMPARE(session::firstTopic(topics, u"archive"_qs), u"archive"_qs);
        QCOMPARE(session::firstTopic(topics, u"deleted"_qs), u"orders"_qs);
        QCOMPARE(session::firstTopic({}, u"deleted"_qs), QString());
        open(u"payments"_qs);
        open({});
        QCOMPARE(m_page->location().name, u"payments"_qs);
    }

    void whatIsSentNamesItsTopic() {
        open(u"orders"_qs);
        QVERIFY(shows(u"orders"_qs));
        m_context->registry.find(u"messages.edit"_qs)->trigger();
        QCOMPARE(m_context->went.name, u"orders"_qs);
        m_context->registry.find(u"messages.replay"_qs)->trigger();
        const auto selection = m_shelf.find(m_context->went.view.value(u"selection"_qs));
        QVERIFY(selection.has_value());
        QCOMPARE(selection->topic, u"orders"_qs);
    }

    /// A link holds the moment itself: it is the same one tomorrow, and in another zone.
    void aTimeIsPartOfThePlace() {
        open(u"orders"_qs);
        QVERIFY(shows(u"orders"_qs));
        auto* from = choice("Start from");
        from->setCurrentIndex(from->findText(u"From time"_qs));
        emit from->activated(from->currentIndex());
        auto* where = [this]() -> QLineEdit* {
            for (auto* field : m_page->findChildren<QLineEdit*>())
                if (field->accessibleName() == u"Time"_qs)
                    return field;
            return nullptr;
        }();
        QVERIFY(where != nullptr);
        where->setText(u"04/05/2026"_qs);
        emit where->returnPressed();
        QVERIFY(!m_page->location().view.contains(u"time"_qs));
        where->setText(u"yesterday 14:00"_qs);
        emit where->returnPressed();
        const QDateTime wanted(QDate::currentDate().addDays(-1), QTime(14, 0));
        const auto place = m_page->location();
        QCOMPARE(QDateTime::fromString(place.view.value(u"time"_qs), Qt::ISODateWithMs).toMSecsSinceEpoch(),
                 wanted.toMSecsSinceEpoch());
        open(u"payments"_qs);
        m_page->open(place);
        QCOMPARE(m_page->location().view.value(u"time"_qs), place.view.value(u"time"_qs));
    }
};

SAMSA_TEST(MessagesPageTest)
#include "messages_page_test.moc"
