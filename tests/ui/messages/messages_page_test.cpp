// What is done with messages is done with those on the screen: the page never acts on rows of a topic that it has left.
#include "models/messages/message_reader.h"
#include "models/messages/message_window.h"
#include "models/replay/selection.h"
#include "models/session/cluster_session.h"
#include "models/session/first_topic.h"
#include "tests/support/fake_page_context.h"
#include "tests/support/session_filler.h"
#include "tests/support/test_registry.h"
#include "ui/messages/field_names.h"
#include "ui/messages/message_view.h"
#include "ui/messages/messages_page.h"
#include "ui/query/query_bar.h"
#include "ui/theme/style.h"

#include <QDateTime>
#include <QLabel>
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
            m_handler.opened(number, Opened{{{0, {0, kMessages}}}, {{0, kMessages}}, errors});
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
    void watch(quint64, int everyMs) override { watchedEveryMs = everyMs; }
    static inline int watchedEveryMs = -1;
    static inline QMap<int, Error> errors;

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
    [[nodiscard]] ui::query::QueryBar* bar() const { return m_page->findChild<ui::query::QueryBar*>(); }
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
        TopicSource::errors.clear();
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

    void everyUnreadablePartitionIsCounted() {
        for (const int partition : {1, 2})
            TopicSource::errors.insert(partition, {ErrorCode::Unreachable, u"read"_s, u"it has no leader"_s, 0});
        open(u"orders"_s);
        QVERIFY(shows(u"orders"_s));
        QTRY_VERIFY(std::ranges::any_of(m_page->findChildren<QLabel*>(), [](const QLabel* label) {
            return label->text().contains(u"2 partitions could not be read");
        }));
    }

    /// After a query that cannot run, the old rows must not appear under the next topic's name.
    void anotherTopicStartsWithNothingOfTheOld() {
        open(u"orders"_qs);
        QVERIFY(shows(u"orders"_qs));
        m_page->open(
            {u"c-test"_qs, u"messages"_qs, u"orders"_qs, {{u"partition"_qs, u"1"_qs}, {u"since"_qs, u"no time"_qs}}});
        QCOMPARE(bar()->query().partitions, QList<int>{1});
        open(u"payments"_qs);
        for (int i = 0; i < rows()->rowCount(); ++i)
            QCOMPARE(rows()->row(i).value, QByteArray("payments"));
        QVERIFY(shows(u"payments"_qs));
        QVERIFY(bar()->query() == ui::query::Query{.topics = {u"payments"_qs}});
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
        view->choose(0, 3);
        m_page->open(*link); // The same link again.
        QTRY_VERIFY(view->current() && view->current()->offset == 12);
        open(u"payments"_qs);
        QVERIFY(shows(u"payments"_qs));
        m_page->open(*link);
        QTRY_VERIFY(view->current() && view->current()->offset == 12 && view->current()->value == "orders");
        QVERIFY(bar()->query().partitions.isEmpty());
    }

    void aHiddenPagePollsNothing() {
        open(u"orders"_qs);
        QVERIFY(shows(u"orders"_qs));
        m_context->registry.find(u"messages.live"_qs)->trigger();
        QTRY_VERIFY(!rows()->isLoading() && TopicSource::watchedEveryMs > 0);
        m_page->hide();
        QCOMPARE(TopicSource::watchedEveryMs, 0);
        m_page->show();
        QVERIFY(TopicSource::watchedEveryMs > 0);
    }

    void aStoppedClusterIsNotCalledReading() {
        session::SessionFiller::setState(*m_session, session::SessionState::Idle);
        open(u"orders"_qs);
        for (const auto* label : m_page->findChildren<QLabel*>())
            QVERIFY2(!label->isVisible() || !label->text().contains(u"Reading"), qPrintable(label->text()));
        session::SessionFiller::setState(*m_session, session::SessionState::Connected);
        QVERIFY(shows(u"orders"_qs));
    }

    void onlyWhatCanBeDoneIsOffered() {
        const auto command = [this](const char* id) {
            return m_context->registry.find(u"messages."_qs + QLatin1String(id));
        };
        QVERIFY(!command("search")->isEnabled());
        open(u"orders"_qs);
        bar()->field()->setText(u"needle"_qs);
        QVERIFY2(command("search")->isEnabled(), qPrintable(command("search")->refusal()));
        for (const char* id : {"searchStop", "searchContinue", "searchClose"})
            QVERIFY(!command(id)->isEnabled());
        QVERIFY(m_context->registry.problems().isEmpty());
        QVERIFY(m_page->location().view.isEmpty());
        command("search")->trigger();
        QCOMPARE(m_page->location().view, (QMap<QString, QString>{{u"text"_qs, u"needle"_qs}}));
        QCOMPARE(m_context->state(m_page->location(), u"search.recent.text"_qs).toStringList(),
                 QStringList{u"needle"_qs});
        QVERIFY(!m_context->keptInTab.values().contains(u"needle"_qs));
        QTRY_VERIFY_WITH_TIMEOUT(!m_page->search()->isRunning(), kWaitMs);
        QVERIFY(!m_page->search()->end() && command("searchContinue")->isEnabled()); // No broker is there.
        command("searchClose")->trigger();
        QVERIFY(m_page->location().view.isEmpty() && shows(u"orders"_qs));
        // A link's search begins, unless it has a mistake.
        m_page->open({u"c-test"_qs,
                      u"messages"_qs,
                      u"orders"_qs,
                      {{u"where"_qs, u"value.amount > 1"_qs}, {u"since"_qs, u"2026-01-31 14:05"_qs}}});
        QVERIFY(m_page->search()->state() != search::Search::State::Idle &&
                m_page->search()->pattern().kind() == search::PatternKind::Condition);
        m_page->open({u"c-test"_qs, u"messages"_qs, u"orders"_qs, {{u"where"_qs, u"value.amount >"_qs}}});
        QVERIFY(m_page->search()->state() == search::Search::State::Idle && !command("search")->isEnabled());
    }

    void namesAreQuotedWhereTheyMustBe() {
        client::Record record;
        record.value = "{\"with space\":2,\"lines\":[{\"sku\":\"a\"}]}";
        record.headers = {{"source", QByteArray("web")}};
        ui::messages::FieldNames names;
        names.learn({&record});
        for (const auto& name : {u"value[\"with space\"]"_qs, u"value.lines[*].sku"_qs, u"headers.source"_qs})
            QVERIFY2(names.sorted().contains(name), qPrintable(name));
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
        QCOMPARE(m_context->wentInNewTab.name, u"orders"_qs);
        m_context->registry.find(u"messages.replay"_qs)->trigger();
        const auto selection = m_shelf.find(m_context->wentInNewTab.view.value(u"selection"_qs));
        QVERIFY(selection.has_value());
        QCOMPARE(selection->topic, u"orders"_qs);
    }

    /// A link holds the moment itself: it is the same one tomorrow, and in another zone.
    void aTimeIsPartOfThePlace() {
        open(u"orders"_qs);
        QVERIFY(shows(u"orders"_qs));
        bar()->edit(ui::query::Limit::Start);
        auto* where = [this]() -> QLineEdit* {
            for (auto* field : m_page->findChildren<QLineEdit*>())
                if (field->accessibleName() == u"Time"_qs)
                    return field;
            return nullptr;
        }();
        QVERIFY(where != nullptr);
        where->setText(u"04/05/2026"_qs);
        QTest::keyClick(where, Qt::Key_Return);
        QVERIFY(!m_page->location().view.contains(u"time"_qs));
        where->setText(u"yesterday 14:00"_qs);
        QTest::keyClick(where, Qt::Key_Return);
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
