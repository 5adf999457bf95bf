#include "ui/lab/timeline_card.h"

#include "ui/lab/engine_table_model.h"
#include "ui/lab/rows.h"
#include "ui/lab/wording.h"
#include "ui/theme/style.h"
#include "ui/theme/text_line.h"
#include "ui/widgets/accessible.h"
#include "ui/widgets/button.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/table_view.h"

#include <QMenu>
#include <QMouseEvent>
#include <QPainter>

namespace ui::lab {

using namespace Qt::StringLiterals;
using models::lab::TimelineEntry;

namespace {

constexpr qint64 kMinuteMs = 60'000;
/// The last range, 0, reaches back to the first entry.
constexpr std::array<qint64, 4> kRangesMs{4 * kMinuteMs, 15 * kMinuteMs, 60 * kMinuteMs, 0};
constexpr int kFaultTracks = 3;

QStringList filterNames() {
    return {TimelineCard::tr("All"), TimelineCard::tr("Faults"), TimelineCard::tr("Elections"),
            TimelineCard::tr("Rebalances")};
}

QString rangeName(int range) {
    return kRangesMs.at(range) == 0 ? TimelineCard::tr("Everything")
                                    : TimelineCard::tr("Last %1").arg(models::format::duration(kRangesMs.at(range)));
}

/// 0 is the faults' lane, and -1 none.
int laneOf(const TimelineEntry& entry) {
    static const QHash<QString, int> lanes{
        {u"fault"_s, 0}, {u"election"_s, 1}, {u"rebalance"_s, 2}, {u"snapshot"_s, 3}, {u"clock"_s, 3}};
    return lanes.value(entry.kind, -1);
}

std::pair<QString, theme::Tone> pillOf(const TimelineEntry& entry, const QHash<int, theme::Tone>& faultTones) {
    using enum theme::Tone;
    if (entry.kind == u"fault")
        return {entry.fault > 0 ? TimelineCard::tr("Fault %1").arg(entry.fault) : TimelineCard::tr("Fault"),
                faultTones.value(entry.fault, Warn)};
    if (entry.rewound)
        return {TimelineCard::tr("Rewind"), Good};
    static const QHash<QString, std::pair<const char*, theme::Tone>> pills{
        {u"election"_s, {QT_TRANSLATE_NOOP("ui::lab::TimelineCard", "Election"), Info}},
        {u"isr"_s, {QT_TRANSLATE_NOOP("ui::lab::TimelineCard", "In-sync set"), Info}},
        {u"repair"_s, {QT_TRANSLATE_NOOP("ui::lab::TimelineCard", "Repair"), Info}},
        {u"rebalance"_s, {QT_TRANSLATE_NOOP("ui::lab::TimelineCard", "Rebalance"), Neutral}},
        {u"queue"_s, {QT_TRANSLATE_NOOP("ui::lab::TimelineCard", "Queue"), Warn}},
        {u"broker"_s, {QT_TRANSLATE_NOOP("ui::lab::TimelineCard", "Broker"), Neutral}},
        {u"snapshot"_s, {QT_TRANSLATE_NOOP("ui::lab::TimelineCard", "Snapshot"), Good}},
        {u"clock"_s, {QT_TRANSLATE_NOOP("ui::lab::TimelineCard", "Clock"), Good}}};
    const auto found = pills.find(entry.kind);
    return found == pills.end() ? std::pair(entry.kind, Neutral)
                                : std::pair(TimelineCard::tr(found->first), found->second);
}

} // namespace

class TimelineCard::Lanes : public QWidget {
public:
    explicit Lanes(TimelineCard* card)
        : QWidget(card)
        , m_card(*card) {
        setAccessibleName(TimelineCard::tr("Timeline as lanes"));
        setAccessibleDescription(TimelineCard::tr("The table below lists the same events."));
        widgets::setAccessibleRole(this, QAccessible::Chart);
        setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    }
    QSize sizeHint() const override { return {300, topOf(4) + pitch()}; }

    [[nodiscard]] qint64 fromMs() const {
        const qint64 range = kRangesMs.at(m_card.m_range);
        if (range > 0 || m_card.m_entries.isEmpty())
            return m_card.m_nowMs - std::max(range, kMinuteMs);
        return std::min(m_card.m_entries.first().atMs, m_card.m_nowMs - kMinuteMs);
    }

protected:
    void mouseReleaseEvent(QMouseEvent* event) override {
        int lane = 3;
        while (lane > 0 && event->pos().y() < topOf(lane))
            --lane;
        const TimelineEntry* nearest = nullptr;
        const auto distance = [&](const TimelineEntry& entry) { return std::abs(xOf(entry.atMs) - event->pos().x()); };
        for (const auto& entry : std::as_const(m_card.m_entries))
            if (laneOf(entry) == lane && entry.atMs >= fromMs() &&
                (nearest == nullptr || distance(entry) < distance(*nearest)))
                nearest = &entry;
        if (nearest != nullptr)
            m_card.m_table->selectKey(QString::number(nearest->id));
    }

    void paintEvent(QPaintEvent*) override {
        const auto& t = theme::of(this);
        const QFont small = t.font(theme::Face::Small);
        QPainter painter(this);
        painter.setLayoutDirection(Qt::LeftToRight);
        const QStringList names{TimelineCard::tr("Faults"), TimelineCard::tr("Elections"),
                                TimelineCard::tr("Rebalances"), TimelineCard::tr("Snapshots")};
        m_left = 0;
        for (const auto& name : names)
            m_left = std::max(m_left, theme::textWidth(small, name) + 30);
        for (int lane = 0; lane < names.size(); ++lane) {
            painter.setPen(t.ink2);
            theme::drawLine(&painter, small, QRect(12, topOf(lane), m_left, pitch()), Qt::AlignLeft | Qt::AlignVCenter,
                            names[lane]);
            painter.fillRect(12, topOf(lane + 1), right() - 12, 1, t.line);
        }
        painter.fillRect(0, height() - 1, width(), 1, t.line);
        paintAxis(painter);
        painter.setRenderHint(QPainter::Antialiasing);
        paintFaults(painter);
        for (int lane = 1; lane < names.size(); ++lane)
            paintMarks(painter, lane);
        painter.fillRect(right(), 0, 1, topOf(4), t.ink2);
    }

private:
    struct Bar {
        int fault;
        QString title;
        qint64 fromMs, toMs;
        bool healed = false;
    };

    [[nodiscard]] int pitch() const { return qRound(24 * theme::of(this).textScale); }
    [[nodiscard]] int topOf(int lane) const {
        return lane == 0 ? 0 : kFaultTracks * (pitch() - 4) + 5 + (lane - 1) * pitch();
    }
    [[nodiscard]] int right() const { return width() - 18; }
    [[nodiscard]] int xOf(qint64 atMs) const {
        const qint64 from = fromMs(), span = m_card.m_nowMs - from;
        return m_left + static_cast<int>(std::clamp<qint64>(atMs - from, 0, span) * (right() - m_left) / span);
    }

    void paintAxis(QPainter& painter) const {
        const QFont small = theme::of(this).font(theme::Face::Small);
        qint64 step = kMinuteMs;
        while ((m_card.m_nowMs - fromMs()) / step * 80 > std::max(80, right() - m_left))
            step *= step == kMinuteMs ? 5 : 2;
        painter.setPen(theme::of(this).ink2);
        for (qint64 at = (fromMs() / step + 1) * step; xOf(at) < right() - 50; at += step)
            theme::drawLine(&painter, small, QRect(xOf(at) - 40, topOf(4), 80, pitch() - 2), Qt::AlignCenter,
                            models::format::clock(at, false).left(5));
        theme::drawLine(&painter, small, QRect(right() - 80, topOf(4), 80, pitch() - 2),
                        Qt::AlignRight | Qt::AlignVCenter, TimelineCard::tr("now"));
    }

    [[nodiscard]] QList<Bar> bars() const {
        QList<Bar> all;
        QHash<int, qsizetype> barOf;
        for (const auto& entry : std::as_const(m_card.m_entries)) {
            if (entry.kind != u"fault" || entry.fault <= 0)
                continue;
            if (!barOf.contains(entry.fault)) {
                barOf.insert(entry.fault, all.size());
                all.append({entry.fault, entry.title, entry.atMs, entry.atMs});
            }
            Bar& bar = all[barOf[entry.fault]];
            bar.toMs = m_card.m_faultTones.contains(entry.fault) ? m_card.m_nowMs : entry.atMs;
            bar.healed = !m_card.m_faultTones.contains(entry.fault);
        }
        all.removeIf([this](const Bar& bar) { return bar.toMs < fromMs(); });
        return all;
    }

    /// Each bar takes the track that has been free the longest. A title that does not fit is written beside its bar.
    void paintFaults(QPainter& painter) const {
        const auto& t = theme::of(this);
        const QFont font = t.font(theme::Face::SmallMedium);
        std::array<int, kFaultTracks> freeFrom{};
        freeFrom.fill(m_left - 1);
        QList<std::pair<QRect, Bar>> placed;
        for (const Bar& bar : bars()) {
            const auto track = std::ranges::min_element(freeFrom);
            const int left = std::min(xOf(bar.fromMs), right() - 5);
            placed.append({QRect(left, 3 + static_cast<int>(track - freeFrom.begin()) * (pitch() - 4),
                                 std::max(5, xOf(bar.toMs) - left), pitch() - 7),
                           bar});
            *track = placed.last().first.right() + (bar.healed ? 0 : 1);
        }
        for (qsizetype i = 0; i < placed.size(); ++i) {
            const auto& [box, bar] = placed.at(i);
            const auto tone = m_card.m_faultTones.value(bar.fault, theme::Tone::Neutral);
            const QString text = u"%1  %2"_s.arg(QString::number(bar.fault), models::format::inOrder(bar.title));
            const bool isNarrow = box.width() < 12;
            theme::drawBox(&painter, box, isNarrow ? theme::mix(t.toneInk(tone), t.panel, 0.6) : t.toneBg(tone), {},
                           isNarrow ? 2 : 4);
            int before = m_left;
            for (qsizetype j = 0; j < i; ++j)
                if (placed.at(j).first.top() == box.top())
                    before = placed.at(j).first.right() + 4;
            const QRect inside = box.adjusted(7, 0, -4, 0),
                        beside(before, box.top(), box.left() - before - 6, box.height());
            const bool fits = theme::textWidth(font, text) <= inside.width() || inside.width() >= beside.width();
            const QRect room = fits ? inside : beside;
            painter.setPen(t.colour(inkOf(tone)));
            if (room.width() > 24)
                theme::drawLine(&painter, font, room, (fits ? Qt::AlignLeft : Qt::AlignRight) | Qt::AlignVCenter,
                                theme::elided(font, text, Qt::ElideRight, room.width()));
        }
    }

    void paintMarks(QPainter& painter, int lane) const {
        const auto& t = theme::of(this);
        const QFont small = t.font(theme::Face::Small);
        QList<std::pair<int, QString>> marks; // Marks that would cover each other are drawn once.
        for (const auto& entry : std::as_const(m_card.m_entries))
            if (entry.atMs >= fromMs() && laneOf(entry) == lane &&
                (marks.isEmpty() || xOf(entry.atMs) - marks.last().first >= 7))
                marks.append({xOf(entry.atMs), !entry.group.isEmpty()                   ? entry.group
                                               : !entry.tag.isEmpty() && !entry.rewound ? entry.tag
                                                                                        : entry.text});
        const double y = topOf(lane) + pitch() / 2.0 + 0.5;
        for (qsizetype i = 0; i < marks.size(); ++i) {
            const double x = marks[i].first;
            painter.setPen(Qt::NoPen);
            painter.setBrush(lane == 1 ? t.info : lane == 2 ? t.ink2 : t.accent);
            if (lane == 1)
                painter.drawPolygon(QPolygonF({{x, y - 5}, {x + 5, y}, {x, y + 5}, {x - 5, y}}));
            else
                painter.drawRoundedRect(QRectF(x - 4, y - 4, 8, 8), lane == 2 ? 4 : 2, lane == 2 ? 4 : 2);
            const int after = (i + 1 < marks.size() ? marks[i + 1].first - 8 : right()) - marks[i].first - 12;
            const int before = i == 0 ? marks[i].first - m_left - 10 : 0;
            const bool isAfter = after >= std::min(before, theme::textWidth(small, marks[i].second));
            const int room = isAfter ? after : before;
            painter.setPen(t.ink2);
            if (room > 40)
                theme::drawLine(&painter, small, QRectF(isAfter ? x + 10 : x - 10 - room, topOf(lane), room, pitch()),
                                (isAfter ? Qt::AlignLeft : Qt::AlignRight) | Qt::AlignVCenter,
                                theme::elided(small, models::format::inOrder(marks[i].second), Qt::ElideRight, room));
        }
    }

    TimelineCard& m_card;
    int m_left = 96;
};

TimelineCard::TimelineCard(QWidget* parent)
    : Card(tr("Timeline"), {}, parent)
    , m_filter(new widgets::SegmentedChoice(filterNames(), this))
    , m_rangeAction(widgets::localAction(this, rangeName(0), [this] { showRangeMenu(); }))
    , m_rangeButton(smallButton(m_rangeAction, theme::ButtonKind::Quiet, this, u"chevron-down"_s))
    , m_lanes(new Lanes(this))
    , m_model(new EngineTableModel({{u"time"_s, tr("Time")}, {u"kind"_s, tr("Kind")}, {u"text"_s, tr("What happened")}},
                                   this))
    , m_table(new widgets::TableView(this)) {
    keepNoteInHead();
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    body()->setContentsMargins(1, 6, 1, 4);
    body()->setSpacing(0);
    head()->setContentsMargins(12, 0, theme::kGap, 4);
    head()->addWidget(m_filter);
    head()->addWidget(m_rangeButton);
    body()->addWidget(m_lanes);
    body()->addWidget(m_table, 1);
    m_filter->setAccessibleName(tr("Kinds of events"));
    m_table->setAccessibleName(tr("Timeline"));
    m_table->setSource(m_model);
    m_table->setInitialWidths({{u"time"_s, 116}, {u"kind"_s, 112}}, u"text"_s);
    m_table->setNarrow({{u"time"_s, 116}, {u"kind"_s, 112}}, {});
    m_table->sortByColumn(0, Qt::DescendingOrder);
    m_table->setCellStyle([this](const QModelIndex& index) -> widgets::CellStyle {
        if (index.column() == 0)
            return {theme::Ink::Secondary, theme::Face::Mono};
        if (index.column() == 1)
            return {.pill = m_rowTones.value(m_model->keyAt(index.row()).toLongLong(), theme::Tone::Neutral)};
        return {};
    });
    connect(m_filter, &widgets::SegmentedChoice::chosen, this, [this](int filter) { choose(filter, m_range); });
}

void TimelineCard::setChoices(int filter, int range) {
    m_filter->setCurrent(filter >= 0 && filter < filterNames().size() ? filter : 0);
    m_range = range >= 0 && range < std::ssize(kRangesMs) ? range : 0;
    fit();
    fill();
}

void TimelineCard::choose(int filter, int range) {
    setChoices(filter, range);
    emit choicesChanged(filter, range);
}

void TimelineCard::showRangeMenu() {
    auto* menu = makeMenu(tr("Range of the timeline"), this);
    const auto add = [this, menu](const QString& text, bool isChosen, int filter, int range) {
        auto* action = menu->addAction(text, this, [this, filter, range] { choose(filter, range); });
        action->setCheckable(true);
        action->setChecked(isChosen);
    };
    for (int range = 0; range < std::ssize(kRangesMs); ++range)
        add(rangeName(range), range == m_range, m_filter->current(), range);
    menu->addSeparator();
    for (int filter = 0; filter < filterNames().size() && m_filter->isHidden(); ++filter)
        add(filterNames().at(filter), filter == m_filter->current(), filter, m_range);
    menu->popup(m_rangeButton->mapToGlobal(m_rangeButton->rect().bottomLeft()));
}

void TimelineCard::resizeEvent(QResizeEvent* event) {
    Card::resizeEvent(event);
    fit();
}

/// In a narrow card, the filter moves into the menu. In a low one, the lanes give way to the table.
void TimelineCard::fit() {
    m_rangeAction->setText(rangeName(m_range));
    const int title = theme::textWidth(theme::of(this).font(theme::Face::Strong), accessibleName());
    m_filter->setVisible(width() >= title + m_filter->sizeHint().width() + m_rangeButton->sizeHint().width() + 56);
    if (m_filter->isHidden())
        m_rangeAction->setText(filterNames().at(m_filter->current()) + u" · "_s + rangeName(m_range));
    m_lanes->setVisible(height() >= m_lanes->sizeHint().height() + 40 + 4 * theme::of(this).rowHeight());
}

bool TimelineCard::passes(const TimelineEntry& entry) const {
    static const QList<QStringList> kinds{{}, {u"fault"_s}, {u"election"_s, u"isr"_s, u"repair"_s}, {u"rebalance"_s}};
    return m_filter->current() == 0 || kinds.at(m_filter->current()).contains(entry.kind);
}

void TimelineCard::setContent(const models::lab::LabState::Content& content, qint64 nowMs) {
    m_entries = content.timeline;
    m_isCut = content.timelineIsCut;
    m_nowMs = nowMs;
    m_faultTones.clear();
    for (const auto& fault : content.faults)
        m_faultTones.insert(fault.id, Wording::toneOf(fault));
    fill();
}

void TimelineCard::fill() {
    m_lanes->update();
    const qint64 from = m_lanes->fromMs();
    const auto first =
        std::ranges::find_if(std::as_const(m_entries), [from](const TimelineEntry& one) { return one.atMs >= from; });
    setNote(m_isCut && first == m_entries.cbegin() ? tr("older events are not shown") : QString());
    const QString filled = u"%1 %2 %3 %4"_s.arg(first == m_entries.cend() ? 0 : first->id)
                               .arg(m_entries.isEmpty() ? 0 : m_entries.constLast().id)
                               .arg(m_filter->current())
                               .arg(m_faultTones.size());
    if (std::exchange(m_filled, filled) == filled)
        return;
    QHash<QString, models::PlainRow> before; // Wording thousands of rows again would take longer than a frame.
    for (const auto& row : m_model->rows())
        before.insert(row.key, row);
    QList<models::PlainRow> rows;
    QHash<qint64, theme::Tone> tones;
    for (auto entry = first; entry != m_entries.cend(); ++entry) {
        if (!passes(*entry))
            continue;
        const QString key = QString::number(entry->id);
        if (const auto known = before.constFind(key); known != before.cend()) {
            rows.append(*known);
            tones.insert(entry->id, m_faultTones.value(entry->fault, m_rowTones.value(entry->id)));
            continue;
        }
        const auto [kind, tone] = pillOf(*entry, m_faultTones);
        const double order = static_cast<double>(entry->atMs) + static_cast<double>(entry->id % 1000) / 1000;
        rows.append(
            {key, {{models::format::clock(entry->atMs), order}, {kind}, engineCell(entry->text, entry->englishText)}});
        tones.insert(entry->id, tone);
    }
    m_rowTones = tones;
    m_model->setRows(rows);
    m_table->setEmptyText(m_entries.isEmpty() ? tr("Faults, elections and rebalances appear here as they happen.")
                                              : tr("No event matches in this period."));
}

} // namespace ui::lab
