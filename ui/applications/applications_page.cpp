#include "ui/applications/applications_page.h"

#include "models/applications/application_tables.h"
#include "models/applications/producer_evidence.h"
#include "models/applications/reset_application.h"
#include "models/base/task.h"
#include "models/session/cluster_session.h"
#include "models/wire/admin_client.h"
#include "ui/changes/change_form.h"
#include "ui/widgets/card.h"
#include "ui/widgets/doubt.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"
#include "ui/widgets/row_links.h"
#include "ui/widgets/state_view.h"

#include <QCheckBox>

namespace ui::applications {

using namespace Qt::StringLiterals;
using models::applications::Application;
using models::applications::ProducerEvidence;

namespace {

models::Result<models::operations::Answer> queryEvidence(const models::operations::Arguments&,
                                                         models::operations::Context& context) {
    auto* admin = TRY(context.backend<models::wire::AdminClient>());
    return models::operations::Answer{.sections = {}, .detail = models::applications::readProducerEvidence(*admin)};
}

/// The table of the commands has more columns than the page needs. The menu of columns still offers them.
models::PlainTable withHiddenColumns(models::PlainTable table, const QStringList& ids) {
    for (auto& column : table.columns)
        column.shownAtFirst = !ids.contains(column.id);
    return table;
}

int columnOf(const models::PlainTable& table, const QString& id) {
    return static_cast<int>(std::ranges::find(table.columns, id, &models::Column::id) - table.columns.begin());
}

/// The table of the commands, with an underline instead of a sign where a lag is in doubt.
models::PlainTable listOf(const QList<Application>& applications, const models::session::GroupsSnapshot& groups) {
    auto table = models::applications::applicationTable(applications, groups);
    const int lagColumn = columnOf(table, u"lag"_s);
    for (qsizetype row = 0; row < applications.size(); ++row) {
        const QString& id = applications[row].group;
        if (const auto* group = id.isEmpty() ? nullptr : groups.find(id)) {
            const models::Figure lag = group->lagFigure();
            table.rows[row].cells[lagColumn] = models::doubtedCell(lag, models::format::count(lag.value));
        }
    }
    return table;
}

} // namespace

ApplicationsPage::ApplicationsPage(shell::PageContext& context, models::session::ClusterSession* session,
                                   models::changes::ChangeService* changes, QWidget* parent)
    : PolledPage(u"applications"_s, queryEvidence, {}, context, session, changes, parent)
    , m_search(new widgets::SearchField(tr("Filter applications"), this)) {
    m_reset = addChange(u"reset"_s, tr("Reset application"),
                        tr("Rewind its inputs and delete its internal topics, so that it starts over"),
                        shell::Safety::Destructive, [this] { resetSelected(); });
    m_openGroup = addChange(u"group"_s, tr("Open group"), tr("Show its members, offsets and lag"),
                            shell::Safety::Harmless, [this] {
                                if (const auto* application = selected())
                                    this->context().go({location().cluster, u"groups"_s, application->group, {}});
                            });
    m_openTransactions =
        addChange(u"transactions"_s, tr("Show producers"), tr("Show its transactional IDs and open transactions"),
                  shell::Safety::Harmless, [this] {
                      if (const auto* application = selected())
                          this->context().go(
                              {location().cluster, u"transactions"_s, {}, {{u"filter"_s, application->id + u'-'}}});
                  });

    auto* card = new widgets::Card(this);
    const auto columns =
        withHiddenColumns(models::applications::applicationTable({}, {}), {u"internalTopics"_s, u"transactionalIds"_s});
    m_list = new widgets::PlainTableView(
        tr("Applications"), columns,
        {{u"application"_s, 170}, {u"kind"_s, 120}, {u"state"_s, 120}, {u"lag"_s, 80}, {u"inputs"_s, 130}}, u"inputs"_s,
        card);
    m_list->setEmptyText(tr("No application matches the filter."));
    widgets::doubtColumn(m_list, columnOf(columns, u"outputs"_s), models::applications::limitsNote());
    m_listStack = new widgets::StateStack(m_list, card);
    card->fill(m_listStack);
    cards()->addWidget(card, 1);
    m_topicCard = new widgets::Card(tr("Topics"), {}, this);
    m_topics = new widgets::PlainTableView(tr("Topics of the application"),
                                           withHiddenColumns(models::applications::topicTable({}, {}), {u"doubt"_s}),
                                           {{u"topic"_s, 260}, {u"role"_s, 120}}, u"topic"_s, m_topicCard);
    m_topics->setEmptyText(tr("No topic of this application is known."));
    m_topicCard->fill(m_topics);
    m_topicCard->hide();
    cards()->addWidget(m_topicCard, 1);
    m_search->hide(); // The header shows it.
    m_listState.attach(this, m_list, m_search);
    watch(m_list, {m_openGroup, m_openTransactions, m_reset});
    connect(m_list, &widgets::TableView::currentKeyChanged, this, &ApplicationsPage::showSelected);
    connect(m_list, &widgets::TableView::rowActivated, m_openGroup, &QAction::trigger);
    widgets::openRowsByClick(m_topics);
    connect(m_topics, &widgets::TableView::rowActivated, this, [this](const QString& key) {
        this->context().go({location().cluster, u"messages"_s, key.section(u' ', 1), {}});
    });
    connect(session, &models::session::ClusterSession::groupsChanged, this, [this] {
        if (isVisible())
            findApplications();
    });
}

void ApplicationsPage::open(const shell::Location& place) {
    shell::Location list = place;
    if (!place.name.isEmpty())
        list.view.insert(u"selected"_s, std::exchange(list.name, {}));
    PolledPage::open(list);
    m_listState.restore(list);
}

shell::Location ApplicationsPage::location() const {
    return m_listState.applyTo(PolledPage::location());
}

void ApplicationsPage::showAnswer(const models::operations::Answer& answer) {
    setEvidence(std::any_cast<const ProducerEvidence&>(answer.detail));
}

void ApplicationsPage::setEvidence(const ProducerEvidence& evidence) {
    m_evidence = evidence;
    findApplications();
}

void ApplicationsPage::findApplications() {
    const auto topics = cluster()->topics();
    const auto groups = cluster()->groups();
    if (!m_evidence || !topics || !groups)
        return;
    models::task::run(
        this,
        [topics, groups, evidence = *m_evidence] {
            const auto found = models::applications::findApplications(*topics, *groups, evidence);
            return std::pair(found, listOf(found, *groups));
        },
        [this](const std::pair<QList<Application>, models::PlainTable>& found) {
            m_applications = found.first;
            showApplications(found.second);
        },
        models::task::Lane::Ordered);
}

void ApplicationsPage::showApplications(const models::PlainTable& table) {
    m_list->setRows(table);
    if (!m_applications.isEmpty()) {
        m_listStack->showContent();
    } else if (m_listStack->showsContent()) {
        m_listStack->state()->showEmpty(tr("No Kafka Streams or Flink application was found"),
                                        models::applications::limitsNote(), nullptr, u"application"_s);
        m_listStack->showState();
    }
    if (!hasContent() && !location().view.contains(u"selected"_s) && !m_applications.isEmpty())
        m_list->selectKey(m_applications.first().id);
    showSelected();
    contentArrived();
}

const Application* ApplicationsPage::selected() const {
    const auto found = std::ranges::find(m_applications, m_list->currentKey(), &Application::id);
    return found == m_applications.end() ? nullptr : &*found;
}

void ApplicationsPage::showSelected() {
    const auto* application = selected();
    m_topicCard->setVisible(application != nullptr);
    if (application == nullptr || !cluster()->topics())
        return;
    m_topicCard->setTitle(tr("Topics of %1").arg(application->id));
    m_topics->setRows(models::applications::topicTable(*application, *cluster()->topics()));
}

void ApplicationsPage::resetSelected() {
    using models::applications::ResetApplication;
    const auto* application = selected();
    if (application == nullptr)
        return;
    if (std::ranges::all_of(application->internalTopics, &models::applications::InternalTopic::isProven))
        return flow()->start(ResetApplication{application->id});
    auto* form = new changes::ChangeForm(
        tr("Reset application"),
        tr("Samsa cannot tell whether these topics belong to %1. Select those that do. The others are left alone.")
            .arg(application->id),
        flow(), this);
    QList<QCheckBox*> boxes;
    for (const auto& topic : application->internalTopics) {
        if (topic.isProven())
            continue;
        boxes.append(new QCheckBox(topic.name, form));
        auto* why = new widgets::PlainLabel(tr("Uncertain because %1.").arg(topic.doubt), form, theme::Face::Small,
                                            theme::Ink::Secondary);
        why->setWordWrap(true);
        boxes.last()->setAccessibleDescription(why->text());
        form->body()->addWidget(boxes.last());
        form->body()->addWidget(why);
    }
    form->ask([id = application->id, boxes]() -> changes::ChangeForm::Outcome {
        ResetApplication change{id};
        for (const auto* box : boxes)
            if (box->isChecked())
                change.included.append(box->text());
        return change;
    });
}

void ApplicationsPage::updateActions() {
    const auto* application = selected();
    const QString none = application == nullptr ? tr("Select an application first") : QString();
    const auto unless = [&none](bool allowed, const QString& reason) {
        return allowed || !none.isEmpty() ? none : reason;
    };
    allow(m_reset, application != nullptr && application->kind == models::applications::Kind::Streams,
          unless(false, tr("A Flink job keeps its position in checkpoints")));
    m_openGroup->setRefusal(unless(application != nullptr && !application->group.isEmpty(), tr("No group is visible")));
    m_openTransactions->setRefusal(
        unless(application != nullptr && !application->transactionalIds.isEmpty(), tr("It uses no transactions")));
}

models::Certainty ApplicationsPage::completeness() const {
    const auto groups = cluster()->groups();
    return models::weakest(groups ? groups->completeness : models::Certainty(),
                           m_evidence ? m_evidence->certainty : models::Certainty());
}

shell::PageHeader ApplicationsPage::header() const {
    shell::PageHeader header{tr("Applications")};
    if (!m_applications.isEmpty()) {
        header.tools = m_search;
        header.quiet = {m_openTransactions};
        header.actions = header.quiet + QList{m_openGroup, m_reset};
    }
    if (const auto certainty = completeness(); hasContent() && !certainty.isExact())
        header.pills.append({tr("incomplete"), theme::Tone::Warn, models::explanation(certainty)});
    return header;
}

} // namespace ui::applications
