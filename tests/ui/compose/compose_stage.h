#pragma once
// A broker, a schema registry with one Avro subject, and Compose pages on them.

#include "models/audit/audit_log.h"
#include "models/changes/change_service.h"
#include "models/masking/saved_masks.h"
#include "models/replay/message_fetch.h"
#include "models/session/cluster_session.h"
#include "models/store/database.h"
#include "models/workbench/session_target.h"
#include "tests/support/failed_messages.h"
#include "tests/support/fake_page_context.h"
#include "tests/support/http_server.h"
#include "tests/support/process_cluster.h"
#include "ui/compose/compose_page.h"
#include "ui/compose/composer.h"
#include "ui/compose/draft_card.h"
#include "ui/compose/fitted_table.h"
#include "ui/compose/key_watch.h"
#include "ui/compose/part_editor.h"
#include "ui/theme/style.h"
#include "ui/widgets/plan_dialog.h"

#include <QComboBox>
#include <QJsonDocument>
#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QTest>

namespace tests {

using namespace Qt::StringLiterals;

inline constexpr int kComposeWaitMs = 60'000;
inline bool soon(const std::function<bool()>& condition) {
    return QTest::qWaitFor(condition, kComposeWaitMs);
}

class ComposeCluster {
public:
    /// Creates each topic with nine partitions. The subject "orders-value" has the schema ID 14.
    [[nodiscard]] bool start(const QByteArrayList& topics, const QByteArrayList& compacted = {}) {
        ui::theme::install(ui::theme::make(ui::theme::Scheme::Light));
        if (!m_brokers.start())
            return false;
        producer = std::make_unique<FailedMessages>(QByteArray::fromStdString(m_brokers.bootstrap()));
        if (!std::ranges::all_of(compacted, [this](const QByteArray& topic) { return createCompacted(topic); }))
            return false;
        for (const auto& topic : topics)
            if (!producer->topic(topic.constData(), 9))
                return false;
        database = models::store::Database::open(m_home.filePath(u"samsa.db"_s)).value();
        audit = std::make_unique<models::audit::AuditLog>(database);
        models::session::SessionConfig settings{
            u"dev"_s, u"dev"_s, {QString::fromStdString(m_brokers.bootstrap()), {}, {}}, true};
        settings.client.set(u"schema.registry.url"_s, u"http://127.0.0.1:%1"_s.arg(m_registry.port()));
        settings.cadence = models::session::Cadence::local();
        const auto provide = [this](models::operations::Backends& backends) {
            backends.provide<models::store::Database>([kept = database] { return kept; });
            using models::masking::MaskSource;
            backends.provide<MaskSource>([this]() -> models::Result<std::shared_ptr<MaskSource>> {
                return std::make_shared<MaskSource>(MaskSource{[rules = savedMasks](bool) { return rules; }});
            });
        };
        session = std::make_unique<models::session::ClusterSession>(settings);
        changes = std::make_unique<models::changes::ChangeService>(models::workbench::targetOf(session.get(), provide),
                                                                   audit.get());
        session->connectToCluster();
        return soon([&] { return session->topics() && session->topics()->find(QString::fromUtf8(topics.last())); });
    }

    /// Returns where the broker stored it.
    [[nodiscard]] QMap<QString, QString> store(const char* topic, const QByteArray& key, const QByteArray& value,
                                               const FailedMessages::Headers& headers = {}) const {
        if (!producer->send(topic, key, value, headers))
            return {};
        const int partition = models::client::partitionOfKey(models::client::Partitioner::Crc32, key, 9);
        return {{u"partition"_s, QString::number(partition)}, {u"offset"_s, u"0"_s}};
    }

    std::atomic<bool> registryFails = false;
    models::masking::Masks savedMasks; ///< Those that operations read. Set them before start().

private:
    [[nodiscard]] bool createCompacted(const QByteArray& topic) {
        std::array<char, 256> reason{};
        auto* settings = rd_kafka_conf_new();
        rd_kafka_conf_set(settings, "bootstrap.servers", m_brokers.bootstrap().c_str(), reason.data(), reason.size());
        auto* handle = rd_kafka_new(RD_KAFKA_PRODUCER, settings, reason.data(), reason.size());
        const bool isCreated = createTopic(handle, topic.constData(), 9, {{"cleanup.policy", "compact"}});
        rd_kafka_destroy(handle);
        return isCreated;
    }
    [[nodiscard]] std::string answer(const std::string& request) const {
        const QString path = QString::fromStdString(request).section(u' ', 1, 1).section(u'?', 0, 0);
        const QJsonObject version{
            {u"subject"_s, u"orders-value"_s},
            {u"version"_s, 1},
            {u"id"_s, 14},
            {u"schema"_s, uR"({"type":"record","name":"Order","fields":[{"name":"orderId","type":"string"},
                {"name":"status","type":{"type":"enum","name":"OrderStatus","symbols":["PLACED","PAID"]}}]})"_s}};
        if (registryFails)
            return HttpServer::reply(401, R"({"error_code":401,"message":"Unauthorized"})");
        if (path == u"/subjects" || path == u"/schemas/ids/14/subjects")
            return HttpServer::reply(200, R"(["orders-value"])");
        if (path == u"/subjects/orders-value/versions")
            return HttpServer::reply(200, "[1]");
        if (path == u"/schemas/ids/14/versions")
            return HttpServer::reply(200, R"([{"subject":"orders-value","version":1}])");
        if (path.startsWith(u"/subjects/orders-value/versions/") || path == u"/schemas/ids/14")
            return HttpServer::reply(200, QJsonDocument(version).toJson().toStdString());
        return HttpServer::reply(404, R"({"error_code":40401,"message":"Not found"})");
    }

    QTemporaryDir m_home;
    ProcessCluster m_brokers{1, 1};
    HttpServer m_registry{[this](const std::string& request) { return answer(request); }};

public:
    std::unique_ptr<FailedMessages> producer;
    std::shared_ptr<models::store::Database> database;
    std::unique_ptr<models::audit::AuditLog> audit;
    std::unique_ptr<models::session::ClusterSession> session;
    std::unique_ptr<models::changes::ChangeService> changes;
};

class ComposeTab : public FakePageContext {
public:
    /// `state` is that of a tab before a restart.
    explicit ComposeTab(ComposeCluster& cluster, const QVariantMap& state = {},
                        models::masking::ClusterMasks* masks = nullptr)
        : m_cluster(cluster) {
        keptInTab = QJsonDocument::fromJson(QJsonDocument::fromVariant(state).toJson()).toVariant().toMap();
        page = new ui::compose::ComposePage(
            *this, {cluster.session.get(), cluster.changes.get(), cluster.database, masks}, &window);
        composer = page->findChild<ui::compose::Composer*>();
        card = page->findChild<ui::compose::DraftCard*>();
        keyWatch = page->findChild<ui::compose::KeyWatch*>();
        (new QVBoxLayout(&window))->addWidget(page);
        window.layout()->setContentsMargins({});
        window.resize(1240, 796);
    }

    [[nodiscard]] bool open(const QString& topic, const QMap<QString, QString>& view = {}) {
        page->open({u"dev"_s, u"send"_s, topic, view});
        window.show();
        return settles();
    }
    [[nodiscard]] bool settles() const {
        return soon(
            [this] { return composer->isChecked() && !composer->isLoading() && !composer->isReadingOriginal(); });
    }
    template <class T>
    [[nodiscard]] T* named(const QString& name) const {
        for (auto* widget : window.findChildren<T*>())
            if (widget->accessibleName() == name)
                return widget;
        return nullptr;
    }
    void write(const QString& text, const QString& part = u"Value"_s) const {
        named<ui::compose::PartEditor>(part)->replaceText(text);
    }
    [[nodiscard]] ui::compose::PartEditor* editor(const QString& part = u"Value"_s) const {
        return named<ui::compose::PartEditor>(part);
    }
    /// Each row has its cells joined by '|'.
    [[nodiscard]] QStringList rows(const QString& table) const {
        const auto* model = named<ui::compose::FittedTable>(table)->model();
        QStringList all;
        for (int row = 0; row < model->rowCount(); ++row) {
            QStringList cells;
            for (int column = 0; column < model->columnCount(); ++column)
                cells.append(model->index(row, column).data().toString());
            all.append(cells.join(u'|'));
        }
        return all;
    }
    void openFirstRow(const QString& name) const {
        auto* table = named<ui::compose::FittedTable>(name);
        table->setCurrentIndex(table->model()->index(0, 0));
        QTest::keyClick(table, Qt::Key_Return);
    }
    [[nodiscard]] QString value() const { return named<ui::compose::PartEditor>(u"Value"_s)->text(); }
    void choose(const QString& name, const QString& text) const {
        auto* box = named<QComboBox>(name);
        const int index = box->findText(text);
        QVERIFY2(index >= 0, qPrintable(text));
        box->setCurrentIndex(index);
        emit box->activated(index);
        emit box->textActivated(text);
    }
    void click(const QString& text) const {
        for (auto* button : window.findChildren<QAbstractButton*>())
            if (button->isVisible() && button->text() == text)
                return button->click();
        QFAIL(qPrintable(u"no button "_s + text));
    }
    [[nodiscard]] ui::shell::Action* action(const QString& id) const { return registry.find(u"send."_s + id); }
    /// All visible sentences.
    [[nodiscard]] QString said() const {
        QStringList texts;
        for (const auto* widget : window.findChildren<QWidget*>())
            if (const auto* label = qobject_cast<const QLabel*>(widget); widget->isVisible())
                texts << (label != nullptr ? label->text() : widget->accessibleName());
        return texts.join(u'|');
    }
    [[nodiscard]] ui::widgets::PlanDialog* plan() const {
        const auto all = window.findChildren<ui::widgets::PlanDialog*>();
        return !all.isEmpty() && all.last()->isVisible() ? all.last() : nullptr;
    }
    /// The message that the preview shows first.
    [[nodiscard]] models::client::Record next() const {
        return settles() ? composer->check().preview.rows.value(0).record.value_or(models::client::Record())
                         : models::client::Record();
    }
    /// Presses Send, approves a plan if there is one, and reads the message that the notice links to.
    [[nodiscard]] std::optional<models::client::Record> send() {
        const auto before = tasks.size();
        action(u"message"_s)->trigger();
        const bool isOver = soon([&] {
            if (auto* dialog = plan()) {
                ++plansShown;
                emit dialog->approved();
            }
            return tasks.size() > before && tasks.last().progress().finished;
        });
        if (!isOver || !tasks.last().progress().outcome.action)
            return std::nullopt;
        tasks.last().progress().outcome.action();
        const auto& view = wentInNewTab.view;
        const auto record = models::replay::fetchMessage(m_cluster.session->config().client, wentInNewTab.name,
                                                         view[u"partition"_s].toInt(), view[u"offset"_s].toLongLong())
                                .result();
        return record ? std::optional(*record) : std::nullopt;
    }

    void onTick(QWidget*, std::function<void()> f) override { tick = std::move(f); }

    std::function<void()> tick;
    QWidget window;
    ui::compose::ComposePage* page;
    ui::compose::Composer* composer;
    ui::compose::DraftCard* card;
    ui::compose::KeyWatch* keyWatch;
    int plansShown = 0;

private:
    ComposeCluster& m_cluster;
};

} // namespace tests
