#include "ui/state/compare_page.h"

#include "models/mirrors/other_clusters.h"
#include "ui/changes/summary_card.h"
#include "ui/shell/error_text.h"
#include "ui/state/comparison_table.h"
#include "ui/state/promote_form.h"
#include "ui/state/wording.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"
#include "ui/widgets/state_view.h"

#include <QCheckBox>

namespace ui::state {
namespace {

using namespace Qt::StringLiterals;
using models::operations::Answer;
using models::state::ClusterComparison;
using models::state::ComparedItem;

models::Result<Answer> listOtherClusters(const models::operations::Arguments&, models::operations::Context& context) {
    QStringList names = TRY(TRY(context.backend<models::mirrors::OtherClusters>())->names());
    names.removeAll(context.cluster().commandOptions.value(1));
    return Answer{.sections = {}, .detail = names};
}

/// Why the row cannot be promoted, or an empty text.
QString promotionRefusal(const std::optional<ComparedItem>& item) {
    if (!item)
        return ComparePage::tr("Select a row");
    if (item->isUnknown())
        return item->sourceUnknown.isEmpty() ? item->targetUnknown : item->sourceUnknown;
    if (item->promotion != ComparedItem::Promotion::None)
        return {};
    return item->obstacle.isEmpty() ? ComparePage::tr("This difference cannot be promoted") : item->obstacle;
}

} // namespace

ComparePage::ComparePage(shell::PageContext& context, models::session::ClusterSession* session,
                         models::changes::ChangeService* changes, QWidget* parent)
    : PolledPage(u"compare"_s, listOtherClusters, {}, context, session, changes, parent)
    , m_query(new models::changes::Poller(changes, {}, {}, this, {}))
    , m_search(new widgets::SearchField(tr("Filter, such as test-*"), this)) {
    m_search->hide(); // The header shows it.
    addActions();
    addCards();
    connect(m_search, &widgets::SearchField::searched, this, [this](const QString& text) {
        m_table->setFilter(text);
        setView(u"filter"_s, text);
    });
    connect(m_search, &widgets::SearchField::leftDown, m_table, qOverload<>(&QWidget::setFocus));
    connect(m_table, &widgets::TableView::rowActivated, m_promote, &QAction::trigger);
    connect(m_source, &QComboBox::activated, this,
            [this](int index) { choose(index > 0 ? m_source->currentText() : QString(), false); });
    connect(m_sameNames, &QCheckBox::clicked, this, [this](bool on) { choose(m_options.source, on); });
    connect(m_query, &models::changes::Poller::answered, this,
            [this](const Answer& answer) { showComparison(std::any_cast<const ClusterComparison&>(answer.detail)); });
    connect(m_query, &models::changes::Poller::finished, this, [this] {
        if (const auto& error = m_query->error())
            showFailure(*error);
    });
    connect(changes, &models::changes::ChangeService::applied, this, &ComparePage::compareAgain);
    connect(m_again, &QAction::triggered, this, &ComparePage::compareAgain);
}

void ComparePage::addActions() {
    m_again = context().actions().find(u"compare.again"_s); // PolledPage has added it.
    m_promote = addChange(u"promote"_s, tr("Promote…"), tr("Show the plan that removes the selected difference"),
                          shell::Safety::Changes, [this] { promoteCurrent(); });
    m_swap = addChange(u"swap"_s, tr("Swap the clusters"), tr("Promote from this cluster to the other one instead"),
                       shell::Safety::Harmless, [this] { swapClusters(); });
}

void ComparePage::addCards() {
    m_summary = new changes::SummaryCard(tr("Summary"), this);
    auto* card = new widgets::Card(this);
    m_source = new widgets::ChoiceBox(card);
    m_source->setAccessibleName(tr("Compare with"));
    m_source->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_source->setMinimumContentsLength(24);
    m_sameNames = new QCheckBox(tr("Pair topics by name, not with their copies"), card);
    m_sameNames->hide();
    auto* choices = new QHBoxLayout;
    choices->addWidget(new widgets::PlainLabel(tr("Compare with"), card));
    choices->addWidget(m_source);
    choices->addWidget(m_sameNames);
    choices->addStretch(1);
    m_table = new ComparisonTable(card);
    m_table->setEmptyText(tr("Nothing matches the filter."));
    m_states = new widgets::StateStack(m_table, card);
    m_states->state()->asSecond();
    card->body()->addLayout(choices);
    card->body()->addWidget(m_states, 1);
    cards()->addWidget(m_summary);
    cards()->addWidget(card, 1);
    watch(m_table, {m_promote});
}

void ComparePage::open(const shell::Location& place) {
    shell::Location kept = place;
    m_promotedKey = kept.view.take(u"promote"_s);
    PolledPage::open(kept);
    m_search->setText(place.view.value(u"filter"_s));
    m_table->setFilter(m_search->text());
    choose(place.view.value(u"source"_s, context().state(kept, u"source"_s).toString()),
           place.view.value(u"same-names"_s) == u"1");
}

void ComparePage::showEvent(QShowEvent* event) {
    PolledPage::showEvent(event);
    m_isDue = m_isDue || !event->spontaneous(); // Either cluster may have changed while the page was hidden.
}

/// A comparison must not stay on screen beside choices that it was not made with.
void ComparePage::choose(const QString& source, bool sameNames) {
    m_options = {.source = source, .sameNames = sameNames};
    context().setState(location(), u"source"_s, source);
    setView(u"source"_s, source);
    setView(u"same-names"_s, sameNames ? u"1"_s : QString());
    m_comparison.reset();
    m_query->setQuery([options = m_options](const models::operations::Arguments&,
                                            models::operations::Context& target) -> models::Result<Answer> {
        return Answer{.sections = {}, .detail = TRY(models::state::compareClusters(target, options))};
    });
    m_summary->setSummary(Wording::beforeClusterComparison(changeService()->clusterName(), source));
    m_sameNames->setChecked(sameNames);
    m_sameNames->setVisible(sameNames);
    showChoices();
    if (!source.isEmpty())
        m_states->state()->showLoading(tr("Comparing with %1").arg(source));
    m_states->showState();
    compareAgain();
    updateActions();
}

void ComparePage::showChoices() {
    QStringList names = m_others;
    if (!m_options.source.isEmpty() && !names.contains(m_options.source))
        names.append(m_options.source);
    m_source->setChoices(QStringList{tr("Choose a cluster")} + names);
    m_source->setCurrentIndex(static_cast<int>(names.indexOf(m_options.source)) + 1);
    if (!m_options.source.isEmpty())
        return;
    m_states->state()->showEmpty(names.isEmpty() ? tr("There is no other cluster") : tr("No cluster is chosen"),
                                 names.isEmpty() ? tr("Add a connection, or start a local cluster.") : QString(),
                                 nullptr, u"cluster"_s);
}

/// The list of clusters has arrived, so this cluster is connected.
void ComparePage::showAnswer(const Answer& answer) {
    if (const auto& others = std::any_cast<const QStringList&>(answer.detail); others != m_others) {
        m_others = others;
        showChoices();
    }
    contentArrived();
    if (m_isDue)
        compareAgain();
}

void ComparePage::compareAgain() {
    m_isDue = !isVisible() || changeService()->refusal().has_value();
    if (!m_isDue && !m_options.source.isEmpty())
        m_query->refresh();
}

void ComparePage::showComparison(const ClusterComparison& comparison) {
    const QString target = changeService()->clusterName();
    m_comparison = comparison;
    m_summary->setSummary(Wording::ofClusterComparison(target, comparison));
    m_sameNames->setVisible(comparison.hasRenamedCopies || m_options.sameNames);
    m_table->setComparison(comparison, target);
    if (!comparison.items.isEmpty()) {
        m_states->showContent();
    } else {
        const bool isComplete = comparison.certainty.isEmpty();
        m_states->state()->showEmpty(isComplete ? tr("No differences") : tr("No differences were found"),
                                     isComplete ? tr("There is nothing to promote.")
                                                : tr("What could be read matches."),
                                     nullptr, isComplete ? u"check"_s : u"warning"_s);
        m_states->showState();
    }
    updateActions();
    const QString promoted = std::exchange(m_promotedKey, {});
    const auto item = std::ranges::find_if(comparison.items, [&promoted](const ComparedItem& each) {
        return each.key() == promoted && each.promotion == ComparedItem::Promotion::ToTarget && !each.isUnknown();
    });
    if (item != comparison.items.cend() && isVisible()) {
        m_table->selectKey(ComparisonTable::keyOf(*item));
        startPromotion(*item, comparison, m_options, flow(), this);
    }
}

void ComparePage::showFailure(const models::Error& error) {
    m_comparison.reset();
    m_promotedKey.clear();
    m_summary->setSummary(Wording::beforeClusterComparison(changeService()->clusterName(), m_options.source));
    m_states->state()->showFailed(tr("The clusters could not be compared"), shell::whatFailed(error), {}, m_again);
    m_states->showState();
    updateActions();
}

void ComparePage::promoteCurrent() {
    const auto item = m_table->currentItem();
    if (!item || !m_comparison)
        return;
    if (item->promotion != ComparedItem::Promotion::ToSource)
        return startPromotion(*item, *m_comparison, m_options, flow(), this);
    shell::Location place = swappedLocation();
    place.view.insert(u"promote"_s, item->key());
    context().goInNewTab(place);
}

void ComparePage::swapClusters() {
    if (m_comparison)
        context().go(swappedLocation());
}

shell::Location ComparePage::swappedLocation() const {
    shell::Location place = location();
    place.cluster = m_comparison->sourceKey;
    place.view.insert(u"source"_s, changeService()->target().info().commandOptions.value(1));
    return place;
}

void ComparePage::updateActions() {
    const QString refusal = m_comparison ? promotionRefusal(m_table->currentItem()) : tr("Compare the clusters first");
    allow(m_promote, refusal.isEmpty(), refusal);
    allow(m_swap, m_comparison.has_value(), refusal);
}

shell::PageHeader ComparePage::header() const {
    shell::PageHeader header{tr("Compare clusters")};
    header.tools = m_search;
    header.actions = {m_again, m_swap, m_promote};
    header.quiet = {m_again, m_swap};
    header.primary = m_promote;
    return header;
}

QWidget* ComparePage::firstFocus() {
    return m_states->showsContent() ? static_cast<QWidget*>(m_table) : m_source;
}

} // namespace ui::state
