#include "ui/groups/headline_card.h"

#include "models/activity/group_events.h"
#include "models/base/format.h"
#include "models/client/admin_types.h"
#include "models/groups/group_table_model.h"
#include "models/problems/time_bounds.h"
#include "ui/charts/chart_points.h"
#include "ui/widgets/doubt.h"

#include <QFrame>

namespace ui::groups {

using models::diagnosis::Estimate;

namespace {

/// An expiry is worth a tile if it has begun, or may be near. A distant upper bound says nothing.
bool isExpiryNear(const Estimate& expiry) {
    constexpr qint64 kNearMs = 3 * models::series::kDayMs, kBoundMaxMs = 30 * models::series::kDayMs;
    return expiry.kind == Estimate::Kind::Already ||
           (expiry.kind == Estimate::Kind::Within && expiry.earliestMs <= kNearMs && expiry.latestMs <= kBoundMaxMs);
}

/// The detail of an estimate is either a sentence, or words that continue its text.
QString reasonOfEstimate(const QString& title, const Estimate& estimate) {
    if (estimate.detail.isEmpty() || !estimate.detail.front().isLower())
        return estimate.detail;
    return GroupHeadlineCard::tr("%1 %2, %3.", "Catches up, in about 5 min, at the current rates")
        .arg(title, estimate.text, estimate.detail);
}

QString stuckPattern(const models::messages::Difference& difference) {
    using Kind = models::messages::Difference::Kind;
    switch (difference.kind) {
    case Kind::Tombstone:
        return GroupHeadlineCard::tr("Stuck since %1 on a tombstone in %2.");
    case Kind::Undecodable:
        return GroupHeadlineCard::tr("Stuck since %1 on a message in %2 that cannot be decoded.");
    case Kind::Format:
        return GroupHeadlineCard::tr("Stuck since %1 on a message in %2 that has another format.");
    case Kind::Schema:
        return GroupHeadlineCard::tr("Stuck since %1 on a message in %2 that has another schema.");
    case Kind::FieldType:
        return GroupHeadlineCard::tr("Stuck since %1 on a message in %2 with a field of another type.");
    case Kind::FieldMissing:
        return GroupHeadlineCard::tr("Stuck since %1 on a message in %2 that lacks a field.");
    case Kind::FieldAdded:
        return GroupHeadlineCard::tr("Stuck since %1 on a message in %2 that has a new field.");
    case Kind::Key:
        return GroupHeadlineCard::tr("Stuck since %1 on a message in %2 that has no key.");
    case Kind::Size:
        break;
    }
    return GroupHeadlineCard::tr("Stuck since %1 on a message in %2 that is unusually large.");
}

} // namespace

QString stuckHeadline(const models::activity::Headline& headline, const models::client::TopicPartition& partition,
                      const models::messages::Difference& difference, qint64 nowMs) {
    const qint64 latestMs = std::min(models::problems::roundedUpToMinute(headline.sinceMs), nowMs);
    const QString time = charts::minuteLabel(headline.beganEarlier ? latestMs : headline.sinceMs, nowMs);
    return stuckPattern(difference)
        .arg(headline.beganEarlier ? GroupHeadlineCard::tr("at least %1").arg(time) : time, partitionName(partition));
}

GroupHeadlineCard::GroupHeadlineCard(QWidget* parent)
    : Card(parent)
    , m_halves(new QBoxLayout(QBoxLayout::LeftToRight))
    , m_tiles(new QHBoxLayout)
    , m_headline(new widgets::DoubtedLabel(this, theme::Face::Title)) {
    setAccessibleName(tr("Summary"));
    m_headline->setWordWrap(true);
    m_lag = addTile(tr("Lag"));
    m_behind = addTile(tr("Behind"));
    m_catchUp = addTile(tr("Catches up"));
    m_expiry = addTile(tr("Unread messages expire"));
    m_tiles->setSpacing(0);
    m_tiles->addStretch(1);
    m_halves->setSpacing(theme::kPad);
    m_halves->addWidget(m_headline, 1);
    m_halves->addLayout(m_tiles);
    body()->setContentsMargins(14, 10, 0, 10);
    body()->addLayout(m_halves);
}

GroupHeadlineCard::Tile GroupHeadlineCard::addTile(const QString& title) {
    constexpr int kTileMargin = 20;
    auto* box = new QWidget(this);
    box->setAccessibleName(title);
    auto* line = new QFrame(box);
    line->setFrameShape(QFrame::VLine);
    line->setFixedWidth(1);
    auto* name = new widgets::PlainLabel(title, box, theme::Face::Small, theme::Ink::Secondary);
    auto* value = new widgets::DoubtedLabel(box, theme::Face::Figure);
    auto* column = new QVBoxLayout;
    column->setSpacing(1);
    column->addWidget(name);
    column->addWidget(value);
    auto* row = new QHBoxLayout(box);
    row->setContentsMargins(0, 0, kTileMargin, 0);
    row->setSpacing(kTileMargin);
    row->addWidget(line);
    row->addLayout(column);
    m_tiles->addWidget(box, 0, Qt::AlignVCenter);
    return {box, value};
}

void GroupHeadlineCard::showHeadline(const QString& text, const QString& doubt) {
    m_headline->set(text, doubt);
}

QString GroupHeadlineCard::headline() const {
    return m_headline->text();
}

void GroupHeadlineCard::showFigures(const models::diagnosis::Diagnosis& diagnosis, const models::Figure& behind) {
    using models::figureText;
    const models::Figure& lag = diagnosis.lag;
    m_lag.value->set(figureText(lag, models::format::count(lag.value)), explanation(lag.certainty));
    m_behind.value->set(figureText(behind, models::groups::lagTimeText(behind)), explanation(behind.certainty));
    m_behind.box->setVisible(lag.value > 0);
    const auto showEstimate = [](const Tile& tile, const Estimate& estimate, bool isUseful) {
        tile.box->setVisible(isUseful);
        tile.value->set(estimate.text, isUseful ? reasonOfEstimate(tile.box->accessibleName(), estimate) : QString());
    };
    showEstimate(m_catchUp, diagnosis.catchUp, diagnosis.catchUp.kind == Estimate::Kind::Within);
    showEstimate(m_expiry, diagnosis.expiry, isExpiryNear(diagnosis.expiry));
    arrange();
}

void GroupHeadlineCard::resizeEvent(QResizeEvent* event) {
    Card::resizeEvent(event);
    arrange();
}

/// The tiles go below a headline that they would squeeze.
void GroupHeadlineCard::arrange() {
    constexpr int kHeadlineWidthMin = 360;
    const bool fits = width() - m_tiles->sizeHint().width() >= theme::scaled(this, kHeadlineWidthMin);
    m_halves->setDirection(fits ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
}

} // namespace ui::groups
