#include "ui/access/access_page.h"

#include "models/access/broker_security.h"
#include "models/changes/change_service.h"
#include "models/session/cluster_session.h"
#include "ui/access/question_panel.h"
#include "ui/changes/change_flow.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/button.h"
#include "ui/widgets/card.h"
#include "ui/widgets/chosen_row.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/flow_layout.h"
#include "ui/widgets/label.h"
#include "ui/widgets/name_column.h"
#include "ui/widgets/state_view.h"

#include <QDateTime>
#include <QHeaderView>
#include <QJsonDocument>
#include <QLocale>
#include <QMenu>
#include <QPointer>
#include <QScrollArea>
#include <QSignalBlocker>
#include <QTimer>

namespace ui::access {

using models::access::PartState;
using models::access::Question;
using models::access::RuleTableModel;
using models::client::AclResource;
using models::client::AclRule;
using models::session::SessionState;

namespace {

AclResource resourceNamed(const QString& name) {
    for (const auto resource : models::access::resourceTypes())
        if (models::access::nameOf(resource) == name)
            return resource;
    return AclResource::Topic;
}

} // namespace

AccessPage::AccessPage(shell::PageContext& context, models::session::ClusterSession* session,
                       models::changes::ChangeService* changes, QWidget* parent)
    : Page(context, parent)
    , m_session(session)
    , m_changes(changes)
    , m_access(new models::access::AccessService(session, this))
    , m_flow(new changes::ChangeFlow(changes, context, this))
    , m_rules(new RuleTableModel(this)) {
    makeActions();
    auto* whole = new QVBoxLayout(this);
    whole->setContentsMargins(0, 0, 0, 0);
    // Question, answer and list are higher than a small window: then the page scrolls.
    auto* scroll = widgets::pageScroll(this);
    auto* content = scroll->widget();
    auto* page = widgets::pageLayout(content);
    m_question = new QuestionPanel(content);
    page->addWidget(m_question);
    auto* card = new widgets::Card(content);
    auto* bar = new widgets::FlowLayout(theme::kGap);
    m_show = new widgets::SegmentedChoice({tr("By principal"), tr("By resource")}, card);
    m_show->setAccessibleName(tr("List"));
    bar->addWidget(m_show);
    m_aboutButton = new widgets::Button(m_aboutOnly, theme::ButtonKind::Normal, card);
    bar->addWidget(m_aboutButton);
    m_search = new widgets::SearchField(tr("Filter the list"), card);
    bar->addWidget(m_search);
    m_stale = (new widgets::PlainLabel({}, card, theme::Face::Small, theme::Ink::Warn))->shrinkable();
    bar->addWidget(m_stale);
    auto* rules = makeRules(card);
    auto* inside = new QWidget(card);
    auto* down = new QVBoxLayout(inside);
    down->setContentsMargins(0, 0, 0, 0);
    down->setSpacing(4);
    auto* barPlace = new QVBoxLayout; // a flow layout has no margins of its own
    barPlace->setContentsMargins(13, 8, 13, 4);
    barPlace->addLayout(bar);
    down->addLayout(barPlace);
    down->addWidget(rules, 1);
    card->fill(inside);
    rules->setMinimumHeight(210);
    page->addWidget(card, 1);
    m_whole = new widgets::StateStack(scroll, this);
    m_whole->state()->asCard();
    whole->addWidget(m_whole);
    connectAll();
}

QWidget* AccessPage::makeRules(QWidget* parent) {
    auto* view = new QWidget(parent);
    auto* down = new QVBoxLayout(view);
    down->setContentsMargins(0, 0, 0, 0);
    down->setSpacing(0);
    m_table = new widgets::TableView(view);
    m_table->setSource(m_rules);
    m_table->setAccessibleName(tr("ACLs"));
    m_table->setInitialWidths({{QStringLiteral("principal"), 200}, {QStringLiteral("resource"), 90}, {QStringLiteral("name"), 230}, {QStringLiteral("match"), 90},
                                  {QStringLiteral("operation"), 110}, {QStringLiteral("says"), 70}, {QStringLiteral("host"), 110}, {QStringLiteral("note"), 190}},
        QStringLiteral("note"));
    m_table->setNarrow({{QStringLiteral("principal"), 150}, {QStringLiteral("name"), 150}, {QStringLiteral("note"), 160}}, {QStringLiteral("host"), QStringLiteral("match")});
    widgets::NameColumn::add(m_table, RuleTableModel::PrincipalColumn);
    widgets::NameColumn::add(m_table, RuleTableModel::NameColumn);
    m_table->setEmptyText(tr("No ACL matches."));
    m_table->setCellStyle([this](const QModelIndex& index) {
        widgets::CellStyle look;
        const auto& row = m_rules->rowAt(index.row());
        switch (index.column()) {
        case RuleTableModel::PrincipalColumn:
        case RuleTableModel::NameColumn:
        case RuleTableModel::HostColumn:
            look.face = theme::Face::Mono;
            break;
        case RuleTableModel::MatchColumn:
            look.ink = theme::Ink::Secondary;
            break;
        case RuleTableModel::PermissionColumn:
            look.pill =
                row.rule.permission == models::client::AclPermission::Deny ? theme::Tone::Bad : theme::Tone::Good;
            break;
        case RuleTableModel::NoteColumn:
            if (row.decides) {
                look.face = theme::Face::Medium;
                look.ink = theme::Ink::Accent;
            } else {
                look.ink = row.idle ? theme::Ink::Warn : theme::Ink::Secondary;
            }
            break;
        default:
            break;
        }
        return look;
    });
    m_table->setRowMenu([this](QMenu* menu, const QString&) {
        menu->addAction(m_ask);
        menu->addAction(m_open);
        menu->addSeparator();
        menu->addAction(m_edit);
        menu->addAction(m_delete);
    });
    m_ruleStack = new widgets::StateStack(m_table, view);
    down->addWidget(m_ruleStack, 1);
    return view;
}

void AccessPage::connectAll() {
    connect(m_access, &models::access::AccessService::changed, this, [this] { takeSnapshot(); });
    connect(m_question, &QuestionPanel::asked, this, [this] {
        showRules();
        emit locationChanged();
    });
    connect(m_question, &QuestionPanel::looked, this, [this] {
        showRules();
        const auto operation = m_question->operation();
        for (const auto& decision : m_question->decisions())
            if (decision.operation == operation && decision.rule >= 0)
                m_table->selectKey(m_ruleIndex.keys[decision.rule]);
        emit locationChanged();
    });
    connect(m_show, &widgets::SegmentedChoice::chosen, this, [this](int which) {
        setShow(static_cast<Show>(which));
        emit locationChanged();
    });
    m_listState.attach(this, m_table, m_search);
    connect(m_table, &widgets::TableView::currentKeyChanged, this, [this] { refresh(); });
    connect(m_table->selectionModel(), &QItemSelectionModel::selectionChanged, this, [this] { refresh(); });
    connect(m_table, &widgets::TableView::rowActivated, this, [this] {
        if (m_edit->isEnabled())
            m_edit->trigger();
    });
    connect(m_table, &widgets::TableView::stateChanged, this, [this] {
        context().setState(m_place, QStringLiteral("columns"), QJsonDocument(m_table->saveState()).toJson(QJsonDocument::Compact));
    });
    using models::session::ClusterSession;
    connect(m_session, &ClusterSession::stateChanged, this, [this] { refresh(); });
    connect(m_session, &ClusterSession::readOnlyChanged, this, [this] { refresh(); });
    connect(m_session, &ClusterSession::topicsChanged, this, [this] { takeNames(); });
    connect(m_session, &ClusterSession::groupsChanged, this, [this] { takeNames(); });
    connect(m_session, &ClusterSession::configChanged, this, [this] { takeBrokerSecurity(); });
    connect(m_changes, &models::changes::ChangeService::applied, this, [this] {
        if (isVisible())
            m_access->refresh();
    });
}

void AccessPage::showEvent(QShowEvent* event) {
    Page::showEvent(event);
    m_access->setWatched(true);
    takeNames();
    QTimer::singleShot(0, this, &AccessPage::openLinkedGrant);
}

void AccessPage::hideEvent(QHideEvent* event) {
    Page::hideEvent(event);
    m_access->setWatched(false);
    m_linkedGrant.reset();
}

void AccessPage::open(const shell::Location& place) {
    const bool first = m_place.isEmpty();
    m_place = place;
    if (first)
        m_table->restoreState(QJsonDocument::fromJson(context().state(place, QStringLiteral("columns")).toByteArray()).object());
    const auto value = [&place](const char* key) { return place.view.value(QLatin1String(key)); };
    // A place without a question (the sidebar's) leaves the one that was asked.
    if (!place.name.isEmpty() || !value("of").isEmpty())
        m_question->setQuestion({place.name, value("host"), resourceNamed(value("resource")), value("of")});
    {
        const QSignalBlocker quiet(
            this); // the window would note a place that is half this one, in the stead of the one that is left
        for (const auto& decision : m_question->decisions())
            if (models::access::nameOf(decision.operation) == value("operation"))
                m_question->setOperation(decision.operation);
    }
    m_listState.restore(place);
    m_onlyIdle = value("only") == QStringLiteral("idle");
    m_aboutOnly->setChecked(value("about") == QStringLiteral("1"));
    setShow(value("show") == QStringLiteral("resource") ? ByResource : ByPrincipal);
    if (place.view.contains(QStringLiteral("grant"))) {
        m_linkedGrant = value("grant");
        QTimer::singleShot(0, this, &Page::locationChanged); // The tab's history forgets the key.
    }
    takeSnapshot();
}

shell::Location AccessPage::location() const {
    shell::Location place{m_place.cluster, QStringLiteral("access"), {}, {}};
    const auto keep = [&place](const char* key, const QString& value) {
        if (!value.isEmpty())
            place.view[QLatin1String(key)] = value;
    };
    const auto question = m_question->question();
    place.name = question.principal;
    keep("host", question.host);
    if (!question.name.isEmpty()) {
        keep("resource", models::access::nameOf(question.resource));
        keep("of", question.name);
        if (m_question->isAsked())
            keep("operation", models::access::nameOf(m_question->operation()));
    }
    if (m_show->current() != ByPrincipal)
        keep("show", QStringLiteral("resource"));
    keep("about", m_aboutOnly->isChecked() ? QStringLiteral("1") : QString());
    keep("only", m_onlyIdle ? QStringLiteral("idle") : QString());
    return m_listState.applyTo(place);
}

QWidget* AccessPage::firstFocus() {
    if (!m_whole->showsContent() || !m_ruleStack->showsContent())
        return m_show;
    return m_table;
}

models::access::KnownNames AccessPage::knownNames() const {
    models::access::KnownNames known;
    if (m_session->topics())
        for (const auto& topic : m_session->topics()->topics)
            known.topics.append(topic.name);
    if (m_session->groups())
        for (const auto& group : m_session->groups()->groups)
            known.groups.append(group.id);
    if (m_access->snapshot())
        for (const auto& user : m_access->snapshot()->users)
            known.principals.append(QStringLiteral("User:") + user.name);
    return known;
}

void AccessPage::takeNames() {
    if (!isVisible())
        return;
    const auto known = knownNames();
    if (known.topics == m_known.topics && known.groups == m_known.groups)
        return;
    takeSnapshot();
}

/// As one broker has them. Apache Kafka lists the authorizer's settings, but hides their values.
void AccessPage::takeBrokerSecurity() {
    if (!isVisible() || !m_session->brokers() || m_access->rulesState() != PartState::Known)
        return;
    const auto& brokers = m_session->brokers()->brokers;
    const auto up = std::ranges::find(brokers, models::session::BrokerState::Up, &models::session::Broker::state);
    if (up == brokers.end())
        return;
    const auto settings = m_session->configs({models::client::ResourceKind::Broker, QString::number(up->id)});
    const auto security =
        models::access::brokerSecurityIn(settings ? settings->entries : QList<models::client::ConfigEntry>(), {}, {});
    m_question->setSuperUsers(security.superUsers);
    if (std::exchange(m_allowsEveryone, security.allowsEveryone) != security.allowsEveryone)
        takeSnapshot();
}

void AccessPage::takeSnapshot() {
    m_known = knownNames();
    const auto& snapshot = m_access->snapshot();
    const bool namesKnown = m_session->topics() && m_session->groups();
    m_ruleIndex =
        models::access::RuleIndex::of(snapshot ? snapshot->rules : QList<AclRule>(), namesKnown ? &m_known : nullptr,
                                      {{}, m_allowsEveryone, snapshot && snapshot->honorsSubnets});
    m_question->setRules(m_ruleIndex.evaluator, m_known);
    takeBrokerSecurity();
    showRules();
}

void AccessPage::showRules() {
    m_rules->setRows(models::access::rowsOf(m_ruleIndex, m_question->decisions(), m_question->operation()));
    const auto about = m_question->isBegun() ? m_question->relatedRules() : QList<int>();
    m_about = QSet<int>(about.begin(), about.end());
    m_aboutOnly->setText(m_question->isBegun() ? tr("Related ACLs only: %1").arg(QLocale().toString(m_about.size()))
                                               : tr("Related ACLs only"));
    refilter();
    refresh();
}

void AccessPage::refilter() {
    const bool only = m_aboutOnly->isChecked() && m_question->isBegun();
    if (only || m_onlyIdle) {
        QSet<QString> keys;
        for (int rule = 0; rule < m_ruleIndex.keys.size(); ++rule)
            if ((!only || m_about.contains(rule)) && (!m_onlyIdle || m_ruleIndex.idle.contains(rule)))
                keys.insert(m_ruleIndex.keys[rule]);
        m_table->setRowFilter([this, keys](int row) { return keys.contains(m_rules->keyAt(row)); });
    } else {
        m_table->setRowFilter(nullptr);
    }
}

void AccessPage::setShow(Show show) {
    m_show->setCurrent(show);
    // The column that the list is sorted by comes first.
    auto* header = m_table->horizontalHeader();
    const int first = show == ByPrincipal ? RuleTableModel::PrincipalColumn : RuleTableModel::ResourceColumn;
    if (header->logicalIndex(0) == RuleTableModel::PrincipalColumn ||
        header->logicalIndex(0) == RuleTableModel::ResourceColumn) {
        header->moveSection(header->visualIndex(RuleTableModel::PrincipalColumn), show == ByPrincipal ? 0 : 2);
        header->moveSection(header->visualIndex(RuleTableModel::ResourceColumn), show == ByPrincipal ? 1 : 0);
    }
    m_table->sortByColumn(first, Qt::AscendingOrder);
    refresh();
}

const AclRule* AccessPage::chosenRule() const {
    const int row = m_rules->rowOfKey(widgets::chosenKey(m_table));
    return row >= 0 ? &m_rules->rowAt(row).rule : nullptr;
}

shell::PageHeader AccessPage::header() const {
    shell::PageHeader header;
    header.title = tr("Access");
    const auto& snapshot = m_access->snapshot();
    if (snapshot && m_access->rulesState() != PartState::Off && m_access->rulesState() != PartState::NotAllowed) {
        if (!snapshot->rules.isEmpty())
            header.pills.append({tr("%Ln ACL(s)", nullptr, static_cast<int>(snapshot->rules.size()))});
        shell::Location idle = location(), all = idle;
        idle.view[QStringLiteral("only")] = QStringLiteral("idle");
        all.view.remove(QStringLiteral("only"));
        // A group exists only after its first consumer has joined, so its ACL usually comes first.
        const bool missesTopic = std::ranges::any_of(m_ruleIndex.idle, [&snapshot](int rule) {
            return snapshot->rules.value(rule).resource == models::client::AclResource::Topic;
        });
        if (missesTopic)
            header.pills.append({tr("%Ln ACL(s) matching nothing", nullptr, static_cast<int>(m_ruleIndex.idle.size())),
                                 theme::Tone::Warn,
                                 tr("No topic or group that this connection can see matches these ACLs"), idle});
        if (m_onlyIdle)
            header.pills.append({tr("Show all ACLs"), theme::Tone::Accent, {}, all});
    }
    header.quiet = {m_edit, m_import, m_export, m_delete};
    if (m_providerAcls != nullptr && m_access->rulesState() == PartState::Known &&
        !m_access->providerName().isEmpty()) {
        header.quiet.append(m_providerAcls);
        header.pills.append({tr("from %1").arg(m_access->providerName()), theme::Tone::Accent,
                             tr("The list includes what the provider's own ACLs grant")});
    }
    header.actions = header.quiet + QList{m_add, m_grant};
    if (m_ruleStack->showsContent()) // An empty list has the button in its middle.
        header.primary = m_grant;
    return header;
}

} // namespace ui::access
