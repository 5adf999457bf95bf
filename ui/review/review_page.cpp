#include "ui/review/review_page.h"

#include "models/changes/change_service.h"
#include "models/report/report.h"
#include "models/review/finding_commands.h"
#include "models/review/reviewer.h"
#include "models/session/cluster_session.h"
#include "ui/changes/change_flow.h"
#include "ui/changes/save_text.h"
#include "ui/charts/chart_points.h"
#include "ui/review/accept_dialog.h"
#include "ui/review/finding_list.h"
#include "ui/review/finding_panel.h"
#include "ui/review/finding_row.h"
#include "ui/shell/cluster_notice.h"
#include "ui/shell/error_text.h"
#include "ui/shell/unreachable.h"
#include "ui/widgets/card.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/state_view.h"

#include <QDateTime>
#include <QScrollArea>

namespace ui::review {

using namespace Qt::StringLiterals;
using models::review::Finding;
using models::review::Reviewer;
using models::session::SessionState;

ReviewPage::ReviewPage(shell::PageContext& context, models::session::ClusterSession* session,
                       models::changes::ChangeService* changes, Reviewer* reviewer, QWidget* parent)
    : Page(context, parent)
    , m_session(session)
    , m_reviewer(reviewer)
    , m_flow(new changes::ChangeFlow(changes, context, this)) {
    makeActions();
    auto* content = new QWidget(this);
    auto* cards = widgets::pageLayout(content);
    cards->addWidget(makeHeadlineCard(content));
    auto* row = widgets::cardRow();
    row->addWidget(makeListCard(content), 16);
    m_panelCard = new widgets::Card(content);
    m_panelCard->body()->setContentsMargins(1, 4, 1, 4);
    m_panelCard->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Expanding);
    row->addWidget(m_panelCard, 10);
    cards->addLayout(row, 1);
    m_stack = new widgets::StateStack(content, this);
    m_stack->state()->asCard();
    auto* whole = new QVBoxLayout(this);
    whole->setContentsMargins({});
    whole->addWidget(m_stack);

    connect(reviewer, &Reviewer::changed, this, &ReviewPage::showState);
    connect(reviewer, &Reviewer::reviewed, this, &ReviewPage::showReview);
    connect(reviewer, &Reviewer::outdated, this, [this] {
        if (isVisible())
            m_reviewer->refresh();
    });
    context.onTick(this, [this] { m_reviewer->poll(); });
}

QWidget* ReviewPage::makeHeadlineCard(QWidget* parent) {
    auto* card = new widgets::Card(parent);
    m_headline = new widgets::PlainLabel({}, card, theme::Face::Title);
    m_headline->setWordWrap(true);
    m_detail = new widgets::PlainLabel({}, card, theme::Face::Text, theme::Ink::Secondary);
    m_detail->setWordWrap(true);
    m_filter = new widgets::SegmentedChoice({tr("Open", "Findings that are not accepted"), tr("Accepted")}, card);
    m_filter->setAccessibleName(tr("Findings to show"));
    connect(m_filter, &widgets::SegmentedChoice::chosen, this, [this](int index) {
        m_showsAccepted = index == 1;
        m_chosenId.clear();
        showReview();
        emit locationChanged();
    });
    auto* texts = new QVBoxLayout;
    texts->setSpacing(4);
    texts->addWidget(m_headline);
    texts->addWidget(m_detail);
    auto* line = new QHBoxLayout;
    line->setSpacing(theme::kPad);
    line->addLayout(texts, 1);
    line->addWidget(m_filter, 0, Qt::AlignVCenter);
    card->body()->addLayout(line);
    return card;
}

QWidget* ReviewPage::makeListCard(QWidget* parent) {
    auto* card = new widgets::Card(parent);
    card->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Expanding);
    m_scroll = widgets::pageScroll(card);
    m_list = new FindingList(m_scroll);
    m_scroll->setWidget(m_list);
    m_list->setAutoFillBackground(false);
    m_scroll->viewport()->setAutoFillBackground(false);
    connect(m_list, &FindingList::chosen, this, &ReviewPage::choose);
    connect(m_list, &FindingList::unfolded, this, &ReviewPage::showChosen);
    connect(m_list, &FindingList::moved, this, [this](QWidget* row) { m_scroll->ensureWidgetVisible(row, 0); });
    m_foot = new QWidget(card);
    m_notChecked = new widgets::PlainLabel({}, m_foot, theme::Face::Text, theme::Ink::Secondary);
    auto* line = new QHBoxLayout;
    line->setContentsMargins(kListMargin, 13, kListMargin, 10);
    line->addWidget(m_notChecked->lines(2));
    auto* foot = new QVBoxLayout(m_foot);
    foot->setContentsMargins({});
    foot->setSpacing(0);
    foot->addWidget(widgets::hairline(m_foot));
    foot->addLayout(line);
    card->fill(m_scroll);
    card->body()->setSpacing(0);
    card->body()->addWidget(m_foot);
    return card;
}

void ReviewPage::makeActions() {
    auto& actions = context().actions();
    m_again = actions.add({.id = u"review.again"_s,
                           .text = tr("Review again"),
                           .key = QKeySequence(tr("F5")),
                           .context = u"review"_s,
                           .explanation = tr("Read the cluster again, and repeat all checks"),
                           .run = [this] { m_reviewer->refresh(); }},
                          this);
    m_save = actions.add({.id = u"review.report"_s,
                          .text = tr("Save report…"),
                          .context = u"review"_s,
                          .explanation = tr("Save the findings and their evidence as one HTML file"),
                          .run = [this] { saveReport(); }},
                         this);
    m_fix = actions.add({.id = u"review.fix"_s,
                         .text = tr("Fix…"),
                         .context = u"review"_s,
                         .safety = shell::Safety::Changes,
                         .explanation = tr("Fix the selected finding"),
                         .run = [this] { reviewBeforeFix(); }},
                        this);
    m_accept = actions.add({.id = u"review.accept"_s,
                            .text = tr("Accept…"),
                            .context = u"review"_s,
                            .explanation = tr("An accepted finding is not counted until it gets worse"),
                            .run = [this] { acceptOrReopen(); }},
                           this);
}

void ReviewPage::open(const shell::Location& place) {
    m_chosenId = place.view.value(u"finding"_s);
    m_showsAccepted = place.view.value(u"show"_s) == u"accepted";
    m_isScrollDue = !m_chosenId.isEmpty();
    showReview();
    showState();
}

void ReviewPage::showEvent(QShowEvent* event) {
    Page::showEvent(event);
    m_reviewer->refreshIfOld();
}

void ReviewPage::resizeEvent(QResizeEvent* event) {
    constexpr int kSideBySideWidthMin = 1000;
    Page::resizeEvent(event);
    if (const bool isNarrow = width() < theme::scaled(this, kSideBySideWidthMin);
        std::exchange(m_isNarrow, isNarrow) != isNarrow)
        showChosen();
}

void ReviewPage::showState() {
    const auto& error = m_reviewer->error();
    if (m_reviewer->last()) {
        m_stack->showContent();
    } else {
        if (error && !m_reviewer->isRunning() && m_session->state() == SessionState::Connected)
            m_stack->state()->showFailed(shell::errorText(*error).title, shell::whatFailed(*error),
                                         shell::nextStep(*error), m_again);
        else
            shell::showNoAnswerYet(m_stack->state(), context().actions(), *m_session,
                                   tr("Reviewing %1").arg(m_session->name()), m_again);
        m_stack->showState();
    }
    if (!m_idToFix.isEmpty() && !m_reviewer->isRunning())
        startFix(std::exchange(m_idToFix, {}));
    refreshActions();
    emit headerChanged();
}

bool ReviewPage::hasFocusInside() const {
    const QWidget* focused = window()->focusWidget();
    return focused != nullptr && isVisible() && (focused == this || isAncestorOf(focused));
}

void ReviewPage::showReview() {
    const auto& review = m_reviewer->last();
    if (!review)
        return;
    const auto accepted = std::ranges::count_if(review->findings, &Finding::isAccepted);
    const bool takesFocus = hasFocusInside() && !(m_filter->hasFocus() && accepted > 0);
    if (takesFocus)
        setFocus(Qt::OtherFocusReason); // The focused row or button is about to go.
    m_showsAccepted = m_showsAccepted && accepted > 0;
    const auto verdict = verdictOf(*review);
    m_headline->setText(verdict.headline);
    m_detail->setText(verdict.detail);
    m_detail->setVisible(!verdict.detail.isEmpty());
    m_filter->setText(1, tr("Accepted %1").arg(models::format::count(accepted)));
    m_filter->setCurrent(m_showsAccepted ? 1 : 0);
    m_filter->setVisible(accepted > 0);
    m_notChecked->setText(notCheckedLine(*review));
    m_foot->setVisible(!review->gaps.isEmpty());
    if (const auto areas = findingsByArea(*review, m_showsAccepted); !areas.isEmpty()) {
        shell::ClusterNames names;
        names.follow(*m_session);
        m_list->showFindings(areas, names);
    } else {
        m_list->showTexts(review->checked.isEmpty() ? QString() : tr("What was checked"), checkedByArea(*review));
    }
    m_stack->showContent();
    showChosen();
    if (std::exchange(m_isScrollDue, false))
        QMetaObject::invokeMethod(this, &ReviewPage::scrollToChosen, Qt::QueuedConnection);
    if (QWidget* first = takesFocus ? firstFocus() : nullptr)
        first->setFocus(Qt::OtherFocusReason);
}

const Finding* ReviewPage::shownFinding() const {
    const auto& review = m_reviewer->last();
    if (!review)
        return nullptr;
    if (const Finding* chosen = review->find(m_chosenId); chosen != nullptr && chosen->isAccepted() == m_showsAccepted)
        return chosen;
    const auto first = std::ranges::find(review->findings, m_showsAccepted, &Finding::isAccepted);
    return m_isNarrow || first == review->findings.end() ? nullptr : &*first;
}

void ReviewPage::choose(const QString& id) {
    const bool closes = m_isNarrow && id == m_chosenId;
    m_idToFix.clear();
    m_chosenId = closes ? QString() : id;
    showChosen();
    emit locationChanged();
    if (m_isNarrow)
        scrollToChosen();
}

/// The row goes to the top if its panel needs the room.
void ReviewPage::scrollToChosen() {
    QCoreApplication::sendPostedEvents(nullptr, QEvent::LayoutRequest);
    if (!m_panel)
        return;
    const QRect row = m_list->currentRow()->geometry();
    m_scroll->ensureVisible(0, m_isNarrow ? m_panel->geometry().bottom() : row.bottom(), 0, 0);
    m_scroll->ensureVisible(0, row.top(), 0, 0);
}

void ReviewPage::showChosen() {
    if (m_panel) {
        m_panel->hide();
        m_panel->deleteLater();
        m_panel = nullptr;
    }
    refreshActions();
    const Finding* finding = shownFinding();
    m_panelCard->setVisible(finding != nullptr && !m_isNarrow);
    if (finding == nullptr)
        return m_list->setChosen({}, m_isNarrow, nullptr);
    using Place = FindingPanel::Place;
    m_panel =
        new FindingPanel(*finding, m_isNarrow ? Place::Beneath : Place::Beside, finding->fix.change ? m_fix : nullptr,
                         m_accept, m_isNarrow ? static_cast<QWidget*>(m_list) : m_panelCard);
    m_list->setChosen(finding->id(), m_isNarrow, m_isNarrow ? m_panel.data() : nullptr);
    if (!m_isNarrow)
        m_panelCard->body()->addWidget(m_panel);
    m_panel->show();
    QWidget* before = m_filter;
    for (QWidget* part :
         QList<QWidget*>{m_list->currentRow(), m_list->currentRow()->doubt()} + m_panel->findChildren<QWidget*>())
        if ((part->focusPolicy() & Qt::TabFocus) != 0 && part->focusProxy() == nullptr)
            setTabOrder(std::exchange(before, part), part);
}

void ReviewPage::refreshActions() {
    const Finding* finding = shownFinding();
    const auto refusal = m_flow->service()->refusal();
    const QString noFinding = finding == nullptr ? tr("Choose a finding first") : QString();
    const bool hasFix = finding != nullptr && finding->fix.change;
    m_again->setRefusal(m_session->state() == SessionState::Connected ? QString() : tr("The cluster is not connected"));
    m_save->setRefusal(m_reviewer->last() ? QString() : tr("The cluster has not been reviewed yet"));
    m_fix->setText(hasFix && !finding->fix.action.isEmpty() ? tr("%1…").arg(finding->fix.action) : tr("Fix…"));
    if (!m_idToFix.isEmpty())
        m_fix->setText(tr("Reviewing again…"));
    if (hasFix)
        m_fix->setRefusal(refusal ? shell::whatFailed(*refusal) : QString());
    else
        m_fix->setRefusal(finding == nullptr ? noFinding : tr("Samsa cannot fix this finding"));
    m_accept->setText(finding != nullptr && finding->isAccepted() ? tr("Reopen") : tr("Accept…"));
    m_accept->setRefusal(noFinding);
}

/// The shown review may be an hour old, and a topic that was idle then may be in use now.
void ReviewPage::reviewBeforeFix() {
    const Finding* finding = shownFinding();
    if (finding == nullptr || !m_idToFix.isEmpty())
        return;
    m_chosenId = m_idToFix = finding->id();
    m_reviewer->refresh();
    refreshActions();
}

void ReviewPage::startFix(const QString& id) {
    if (!isVisible())
        return;
    if (!certainty().isExact())
        return context().notify(
            {tr("The cluster could not be reviewed again, so there is no plan."), theme::Tone::Bad});
    const Finding* finding = m_reviewer->last()->find(id);
    if (finding == nullptr || !finding->fix.change)
        return context().notify({tr("The new review no longer suggests this fix."), theme::Tone::Info});
    m_flow->start(finding->fix.change);
}

void ReviewPage::acceptOrReopen() {
    const Finding* finding = shownFinding();
    if (finding == nullptr)
        return;
    if (!finding->isAccepted())
        return (new AcceptDialog(m_flow, *finding, this))->open();
    m_chosenId = finding->id();
    m_flow->start(models::review::changeToReopen(finding->id()), false);
}

void ReviewPage::saveReport() {
    if (const auto& review = m_reviewer->last())
        changes::saveReport(context(), this,
                            models::report::fileNameOf({u"review"_s, m_session->name()}, review->takenMs),
                            reportOf(*review, m_flow->service()->target().info()));
}

shell::PageHeader ReviewPage::header() const {
    return {.title = tr("Review"), .actions = {m_again, m_save}, .quiet = {m_again}};
}

models::Certainty ReviewPage::certainty() const {
    const auto& review = m_reviewer->last();
    if (!review)
        return {}; // The page says why it has none.
    return m_session->state() == SessionState::Connected
               ? shell::certaintyAfter(m_reviewer->error(), review->takenMs)
               : models::Certainty::stale(review->takenMs, m_session->stateError().why);
}

QStringList ReviewPage::status() const {
    const auto& review = m_reviewer->last();
    if (!review)
        return {};
    if (m_reviewer->isRunning())
        return {tr("Reviewing again…")};
    return {tr("Reviewed at %1").arg(charts::minuteLabel(review->takenMs, QDateTime::currentMSecsSinceEpoch()))};
}

shell::Location ReviewPage::location() const {
    shell::Location place{m_session->key(), u"review"_s, {}, {}};
    if (!m_chosenId.isEmpty())
        place.view[u"finding"_s] = m_chosenId;
    if (m_showsAccepted)
        place.view[u"show"_s] = u"accepted"_s;
    return place;
}

QWidget* ReviewPage::firstFocus() {
    return m_stack->showsContent() ? m_list->currentRow() : nullptr;
}

} // namespace ui::review
