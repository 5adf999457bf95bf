#include "ui/schemas/schemas_page.h"

#include "models/changes/change_service.h"
#include "models/registry/registry.h"
#include "models/registry/schema_diff.h"
#include "models/registry/subject_table_model.h"
#include "models/serdes/decode.h"
#include "models/session/cluster_session.h"
#include "ui/changes/change_flow.h"
#include "ui/schemas/version_view.h"
#include "ui/widgets/card.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"
#include "ui/widgets/state_view.h"
#include "ui/widgets/table_view.h"

#include <QComboBox>
#include <QJsonDocument>
#include <QMenu>
#include <QSet>
#include <QSplitter>

namespace ui::schemas {

using models::registry::SubjectCatalog;
using models::registry::SubjectRow;
using models::registry::SubjectTableModel;
using models::session::ClusterSession;
using namespace Qt::StringLiterals;

SchemasPage::SchemasPage(shell::PageContext& context, ClusterSession* session, models::changes::ChangeService* service,
                         QWidget* parent)
    : Page(context, parent)
    , m_session(session)
    , m_service(service)
    , m_flow(new changes::ChangeFlow(service, context, this))
    , m_catalog(new SubjectCatalog(this))
    , m_model(new SubjectTableModel(this)) {
    auto* page = widgets::pageLayout(this);
    m_search = new widgets::SearchField(tr("Filter subjects"), this);
    m_search->hide(); // the header line shows it
    m_incomplete = (new widgets::PlainLabel(tr("The registry may have more subjects than it lists. For Apicurio, raise "
                                               "apicurio.ccompat.max-subjects."),
                                            this, theme::Face::Small, theme::Ink::Warn))
                       ->shrinkable();
    m_incomplete->hide();
    page->addWidget(m_incomplete);
    auto* split = new QSplitter(Qt::Vertical, this);
    split->setChildrenCollapsible(false);
    split->setHandleWidth(theme::kCardGap);
    makeList(split);
    m_card = new widgets::Card(tr("Schema"), {}, split);
    auto* versions = new QHBoxLayout;
    versions->setSpacing(theme::kGap);
    const auto choice = [&](const QString& name) {
        auto* box = new QComboBox(m_card);
        box->setAccessibleName(name);
        box->setSizeAdjustPolicy(QComboBox::AdjustToContents);
        connect(box, &QComboBox::activated, this, [this] { showVersions(), refresh(), emit locationChanged(); });
        versions->addWidget(box);
        return box;
    };
    m_left = choice(tr("Compare with"));
    m_right = choice(tr("Version"));
    m_note = (new widgets::PlainLabel({}, m_card, theme::Face::Small, theme::Ink::Secondary))->shrinkable();
    versions->addWidget(m_note, 1);
    m_card->body()->addLayout(versions);
    m_versions = new VersionView(m_card);
    m_card->body()->addWidget(m_versions, 1);
    m_card->setMinimumHeight(190);
    split->setStretchFactor(0, 2);
    split->setStretchFactor(1, 3);
    split->setSizes({300, 400});
    page->addWidget(split, 1);

    makeActions();
    connect(m_search, &widgets::SearchField::searched, this, [this](const QString& text) {
        m_table->setFilterText(text);
        refreshState();
        emit locationChanged();
    });
    connect(m_search, &widgets::SearchField::leftDown, m_table, [this] { m_table->setFocus(); });
    connect(m_catalog, &SubjectCatalog::changed, this, [this] { takeSubjects(); });
    connect(m_catalog, &SubjectCatalog::detailChanged, this, [this] { takeDetail(); });
    connect(m_catalog, &SubjectCatalog::textReceived, this, [this] { showVersions(); });
    connect(session, &ClusterSession::stateChanged, this, [this] { follow(); });
    connect(session, &ClusterSession::topicsChanged, this, [this] { takeSubjects(); });
    connect(session, &ClusterSession::readOnlyChanged, this, [this] { refresh(); });
    connect(service, &models::changes::ChangeService::applied, this, [this](const models::operations::Plan& plan) {
        if (plan.change && plan.change->type().needs.registry) {
            m_wantedLeft = m_wantedRight = 0;
            m_catalog->refresh();
        }
    });
    context.onTick(this, [this] { // a local cluster's registry is switched on and off elsewhere
        follow();
        if (m_session->config().local && m_session->state() == models::session::SessionState::Connected &&
            m_catalog->state() == SubjectCatalog::State::Failed)
            m_catalog->refresh(true); // it starts with its cluster, and a moment later
        m_catalog->want(m_table->keysNearViewport());
    });
}

/// The rows go before the table, which would still tell of it.
SchemasPage::~SchemasPage() {
    m_table->disconnect(this);
}

void SchemasPage::makeList(QWidget* parent) {
    auto* list = new widgets::Card(parent);
    m_table = new widgets::TableView(list);
    m_table->setSource(m_model);
    m_table->setAccessibleName(tr("Subjects"));
    m_table->setInitialWidths({{u"subject"_s, 320},
                               {u"type"_s, 100},
                               {u"version"_s, 80},
                               {u"id"_s, 70},
                               {u"references"_s, 90},
                               {u"topic"_s, 200},
                               {u"state"_s, 90}},
                              u"subject"_s);
    m_table->setNarrow(
        {{u"subject"_s, 220}, {u"type"_s, 104}, {u"version"_s, 70}, {u"id"_s, 60}, {u"topic"_s, 130}, {u"state"_s, 80}},
        {u"references"_s, u"id"_s, u"state"_s});
    m_table->sortByColumn(SubjectTableModel::NameColumn, Qt::AscendingOrder);
    m_table->setCellStyle([](const QModelIndex& index) {
        widgets::CellStyle look;
        if (index.column() == SubjectTableModel::NameColumn)
            look.face = theme::Face::Medium;
        else
            look.ink = theme::Ink::Secondary;
        if (index.data(models::StateRole) == u"off"_s)
            look.ink = theme::Ink::Tertiary;
        return look;
    });
    m_table->setRowMenu([this](QMenu* menu, const QString&) {
        for (auto* action : {m_send, m_add, m_level, m_topic, m_copy, m_restore, m_delete, m_deletePermanently})
            menu->addAction(action);
    });
    connect(m_table, &widgets::TableView::currentKeyChanged, this, [this](const QString& name) {
        m_wantedLeft = m_wantedRight = 0;
        m_catalog->look(name);
        takeDetail();
        emit locationChanged();
    });
    connect(m_table, &widgets::TableView::shownCountChanged, this, [this] { refreshState(); });
    connect(m_table, &widgets::TableView::stateChanged, this, [this] {
        context().setState({{}, u"schemas"_s, {}, {}}, u"columns"_s,
                           QJsonDocument(m_table->saveState()).toJson(QJsonDocument::Compact));
    });
    m_stack = new widgets::StateStack(m_table, list);
    list->fill(m_stack);
}

void SchemasPage::open(const shell::Location& place) {
    if (m_place.isEmpty())
        if (const auto state = context().state({{}, u"schemas"_s, {}, {}}, u"columns"_s).toByteArray();
            !state.isEmpty())
            m_table->restoreState(QJsonDocument::fromJson(state).object());
    m_place = place;
    m_deleted->setChecked(place.view.value(u"deleted"_s) == u"1");
    m_search->setText(place.view.value(u"filter"_s));
    m_table->setFilterText(m_search->text());
    follow();
    takeSubjects();
    if (!place.name.isEmpty())
        m_table->selectKey(place.name);
    m_wantedLeft = place.view.value(u"left"_s).toInt();
    m_wantedRight = place.view.value(u"right"_s).toInt();
    takeDetail();
}

void SchemasPage::follow() {
    m_catalog->open(m_session->config().client);
}

QString SchemasPage::subject() const {
    return m_table->currentKey();
}

const models::registry::SubjectFacts* SchemasPage::facts() const {
    const int row = m_model->rowOfKey(subject());
    return row < 0 ? nullptr : &m_model->rowAt(row).facts;
}

int SchemasPage::chosenVersion() const {
    return m_right->currentData().toInt();
}

void SchemasPage::takeSubjects() {
    if (!m_deleted) // being made
        return;
    QSet<QString> topics;
    if (const auto known = m_session->topics())
        for (const auto& topic : known->topics)
            topics.insert(topic.name);
    const auto registry = models::registry::Registry::of(m_session->config().client);
    const auto used = topicsOfSubjects(m_catalog->subjects(), topics,
                                       registry ? registry->topicsByRecord() : QHash<QString, QSet<QString>>());
    QList<SubjectRow> rows;
    for (const auto& facts : m_catalog->subjects())
        if (!facts.deleted || m_deleted->isChecked())
            rows.emplace_back(SubjectRow{facts, used.value(facts.name).values()}).topics.sort();
    m_model->setRows(rows);
    if (subject().isEmpty() && !rows.isEmpty())
        m_table->selectRow(0);
    m_catalog->want(m_table->keysNearViewport());
    refreshState();
    refresh();
}

void SchemasPage::takeDetail() {
    if (!m_deleted)
        return;
    const auto& detail = m_catalog->detail();
    const bool known = !subject().isEmpty() && detail.name == subject();
    m_card->setVisible(!subject().isEmpty() && m_catalog->state() == SubjectCatalog::State::Known);
    if (!known) {
        refresh();
        return;
    }
    const auto alive = detail.alive();
    const QList<int>& order = detail.versions;
    m_left->clear();
    m_right->clear();
    m_left->addItem(tr("Compare with…"), 0);
    for (auto it = order.crbegin(); it != order.crend(); ++it) {
        const QString text =
            detail.deleted.contains(*it) ? tr("Version %1 (deleted)").arg(*it) : tr("Version %1").arg(*it);
        m_left->addItem(text, *it);
        m_right->addItem(text, *it);
    }
    const int newest = !alive.isEmpty() ? alive.last() : order.isEmpty() ? 0 : order.last();
    const int right = order.contains(m_wantedRight) ? m_wantedRight : newest;
    const auto place = order.indexOf(right);
    const int left = order.contains(m_wantedLeft) ? m_wantedLeft : place > 0 ? order.at(place - 1) : 0;
    m_right->setCurrentIndex(std::max(0, m_right->findData(right)));
    m_left->setCurrentIndex(std::max(0, m_left->findData(left)));
    m_left->setVisible(order.size() > 1);
    showVersions();
    refresh();
}

void SchemasPage::showVersions() {
    const QString name = subject();
    const int left = m_left->currentData().toInt(), right = chosenVersion();
    m_card->setTitle(models::serdes::safeText(name));
    if (name.isEmpty())
        return;
    if (right == 0) { // not what was shown of another subject
        const auto& error = m_catalog->detail().error;
        m_versions->show(error ? error->why : QString(), {});
        m_note->setText({});
        return;
    }
    const auto* later = m_catalog->text(name, right);
    const auto* earlier = left > 0 && left != right ? m_catalog->text(name, left) : nullptr;
    const auto titled = [](const models::registry::SchemaVersion& version) {
        return tr("Version %1 · ID %2").arg(version.version).arg(version.id);
    };
    if (!later) {
        const QString problem = m_catalog->textProblem(name, right);
        m_versions->show(problem.isEmpty() ? tr("Loading…") : problem, {});
        return;
    }
    if (left > 0 && left != right && !earlier && m_catalog->textProblem(name, left).isEmpty())
        return; // both at once
    // text() may have moved what it gave before.
    const auto second = *m_catalog->text(name, right);
    m_versions->setType(second.schema.type);
    if (earlier)
        m_versions->compare(titled(*earlier), models::registry::readable(earlier->schema), titled(second),
                            models::registry::readable(second.schema));
    else
        m_versions->show(titled(second), models::registry::readable(second.schema));
    const auto& detail = m_catalog->detail();
    QStringList parts{models::registry::typeText(second.schema.type)};
    parts.append(detail.level.isEmpty() ? tr("%1 (default)").arg(m_catalog->level()) : detail.level);
    if (earlier)
        parts.append(m_versions->differences() == 0 ? tr("no differences")
                                                    : tr("%n difference(s)", nullptr, m_versions->differences()));
    QStringList used;
    for (const auto& each : second.schema.references)
        used.append(tr("%1 (version %2 of %3)").arg(each.name).arg(each.version).arg(each.subject));
    if (!used.isEmpty())
        parts.append(tr("uses %1").arg(used.join(u", "_s)));
    m_note->setText(parts.join(u" · "_s));
}

void SchemasPage::refreshState() {
    if (!m_deleted)
        return;
    auto* state = m_stack->state();
    m_card->setVisible(m_catalog->state() == SubjectCatalog::State::Known && !subject().isEmpty());
    m_incomplete->setVisible(m_catalog->state() == SubjectCatalog::State::Known && m_catalog->mayBeIncomplete());
    switch (m_catalog->state()) {
    case SubjectCatalog::State::None: {
        auto* edit =
            context().actions().find(m_session->config().local ? u"local.startRegistry"_s : u"connection.edit"_s);
        state->showEmpty(
            tr("No schema registry"),
            m_session->config().local
                ? tr("Start one for this cluster to store your producers' Avro, Protobuf and JSON schemas.")
                : tr("Enter the registry's address in the connection settings to see its schemas here."),
            edit, u"message"_s);
        break;
    }
    case SubjectCatalog::State::Asking:
        state->showLoading(tr("Contacting %1").arg(m_catalog->url()));
        break;
    case SubjectCatalog::State::Failed: {
        const auto code = m_catalog->error().code;
        const bool login = code == models::ErrorCode::AuthenticationFailed || code == models::ErrorCode::NotAuthorized;
        auto* edit = m_session->config().local ? nullptr : context().actions().find(u"connection.edit"_s);
        state->showFailed(
            login ? tr("The schema registry refused the login") : tr("The schema registry is not responding"),
            m_catalog->error().why,
            login ? tr("Check its user and password in the connection; they usually differ from the cluster's.")
                  : tr("Check its address in the connection, and that it is running."),
            login && edit ? edit : m_again);
        if (!login && edit)
            state->setOther(edit);
        break;
    }
    case SubjectCatalog::State::Known:
        // A long list is arranged a moment later than it is there.
        if (m_table->shownCount() > 0 || (m_model->rowCount() > 0 && m_search->text().trimmed().isEmpty())) {
            m_stack->showContent();
            return;
        }
        if (!m_search->text().trimmed().isEmpty())
            state->showEmpty(tr("No results"), tr("No subject matches the filter."), nullptr, u"search"_s);
        else
            state->showEmpty(
                tr("No schemas yet"),
                tr("Producers register a schema with their first message. You can also register one here."), m_new,
                u"message"_s);
        break;
    }
    m_stack->showState();
}

shell::Location SchemasPage::location() const {
    shell::Location place{m_place.cluster, u"schemas"_s, subject(), {}};
    if (place.name.isEmpty())
        place.name = m_place.name;
    const auto keep = [&place](const QString& name, const QString& value) {
        if (!value.isEmpty())
            place.view.insert(name, value);
    };
    keep(u"filter"_s, m_search->text().trimmed());
    keep(u"deleted"_s, m_deleted->isChecked() ? u"1"_s : QString());
    if (m_left->currentData().toInt() > 0 && !m_left->isHidden()) {
        keep(u"left"_s, m_left->currentData().toString());
        keep(u"right"_s, m_right->currentData().toString());
    }
    return place;
}

shell::PageHeader SchemasPage::header() const {
    shell::PageHeader header;
    header.title = tr("Schemas");
    header.tools = m_search;
    if (m_catalog->state() == SubjectCatalog::State::Known && !m_catalog->level().isEmpty())
        header.pills.append(
            {m_catalog->level(), theme::Tone::Neutral,
             tr("Compatibility of subjects without a level of their own: %1").arg(levelMeaning(m_catalog->level()))});
    header.actions = {m_level, m_delete, m_send, m_add, m_new};
    header.quiet = {m_level, m_delete, m_send};
    return header;
}

QStringList SchemasPage::status() const {
    if (m_catalog->state() != SubjectCatalog::State::Known)
        return {};
    return {tr("%n subject(s)", nullptr, m_table->shownCount()), m_catalog->url()};
}

QWidget* SchemasPage::firstFocus() {
    return m_stack->showsContent() ? static_cast<QWidget*>(m_table) : m_search;
}

} // namespace ui::schemas
