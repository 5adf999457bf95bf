#include "ui/topics/readers_card.h"

#include "models/base/plain_table.h"
#include "models/base/time_zone.h"
#include "models/diagnosis/diagnoser.h"
#include "models/groups/group_table_model.h"
#include "models/problems/problem.h"
#include "models/problems/time_bounds.h"
#include "models/series/past_view.h"
#include "models/session/cluster_session.h"
#include "ui/charts/chart_scene.h"
#include "ui/topics/activity_figures.h"
#include "ui/widgets/name_column.h"
#include "ui/widgets/row_links.h"
#include "ui/widgets/table_delegate.h"
#include "ui/widgets/table_view.h"

#include <QGuiApplication>
#include <QHeaderView>
#include <algorithm>

namespace ui::topics {

using namespace Qt::StringLiterals;
using models::CellState;

enum ReaderColumn {
    IdColumn,
    VerdictColumn,
    LineColumn,
    MembersColumn,
    LagColumn,
    BehindColumn,
    StateColumn,
    ReasonColumn
};

struct ReaderRow {
    QList<models::PlainCell> cells; ///< By ReaderColumn.
    QList<int> line = {};           ///< Time behind in percent of its scale, or -1 where it is unknown.
    bool operator==(const ReaderRow&) const = default;
    [[nodiscard]] const QString& id() const { return cells[IdColumn].text; }
    [[nodiscard]] CellState state() const { return cells[VerdictColumn].state; }
};

namespace {

constexpr qsizetype kReconstructedMax = 5;
constexpr qsizetype kLinesMax = 50;
constexpr int kRowsShownMax = 12;
constexpr int kLineColumns = 100;
/// A line reaches the top of its cell only with this much time behind, so that a few seconds look flat.
constexpr double kLineScaleMinMs = 5 * models::series::kMinuteMs;

models::series::SeriesKey timeBehindKey(const QString& group) {
    return {models::series::Quantity::TimeBehind, models::series::Scope::Group, group};
}

models::PlainCell verdictCell(const models::session::Group& group, const models::diagnosis::Diagnosis& diagnosis,
                              const models::problems::Problem* problem) {
    const auto status = models::diagnosis::statusOf(group, diagnosis, problem);
    QString text = status.label;
    if (!status.isAlarming())
        return models::stateCell(text, CellState::Quiet);
    if (problem != nullptr && problem->recoveringSinceMs == 0) {
        const bool beganEarlier = problem->kindBeganEarlier();
        const qint64 latestMs = std::min(models::problems::roundedUpToMinute(problem->kindSinceMs()), problem->seenMs);
        const QDateTime start = models::zone::at(beganEarlier ? latestMs : problem->kindSinceMs());
        const QString since =
            start.date() == models::zone::today() ? start.toString(u"HH:mm") : models::format::day(start.date());
        text =
            (beganEarlier ? ReadersCard::tr("%1 since at least %2") : ReadersCard::tr("%1 since %2")).arg(text, since);
    }
    return models::stateCell(text, status.state() == u"error" ? CellState::Error : CellState::Warning);
}

ReaderRow readerRow(const models::session::Group& group, const models::diagnosis::Diagnosis& diagnosis,
                    const models::problems::Problem* problem, const QString& topic, qint64 nowMs) {
    models::FigureSum sum;
    models::Figure oldest;
    std::optional<models::Certainty> unknownAge;
    QSet<QString> members;
    for (const auto& partition : group.partitions) {
        if (partition.partition.topic != topic)
            continue;
        sum.add(partition.lagFigure());
        const auto age = partition.timeLagFigure(nowMs);
        if (age.value < 0)
            unknownAge = models::Certainty::atLeast(age.certainty.reason);
        else
            oldest = {std::max(oldest.value, age.value),
                      oldest.value < 0 ? age.certainty : models::weakest(oldest.certainty, age.certainty)};
        if (!partition.memberId.isEmpty())
            members.insert(partition.memberId);
    }
    if (unknownAge)
        oldest.certainty = models::weakest(oldest.certainty, *unknownAge);
    const auto lag = sum.total();
    return {{{group.id},
             verdictCell(group, diagnosis, problem),
             {},
             models::countCell(group.error ? -1 : members.size()),
             models::doubtedCell(lag, models::format::count(lag.value)),
             models::doubtedCell(oldest, models::groups::lagTimeText(oldest)),
             {models::groups::stateText(group)},
             models::stateCell(diagnosis.cause() == models::diagnosis::Cause::None ? QString() : diagnosis.headline(),
                               CellState::Quiet)}};
}

QList<models::Column> readerColumns() {
    return {{u"id"_s, ReadersCard::tr("Group")},
            {u"verdict"_s, ReadersCard::tr("State"), false, ReadersCard::tr("For this topic only")},
            {.id = u"line"_s,
             .title = ReadersCard::tr("Time behind in this period"),
             .toolTip = ReadersCard::tr(
                 "Over all topics of the group. Each line has its own scale, and is hatched where it is unknown."),
             .picture = true},
            {u"members"_s, ReadersCard::tr("Members"), true, ReadersCard::tr("Members with partitions of this topic")},
            {u"lag"_s, ReadersCard::tr("Lag"), true, ReadersCard::tr("Unread messages in this topic")},
            {u"behind"_s, ReadersCard::tr("Behind"), true,
             ReadersCard::tr("The age of the oldest unread message in this topic")},
            {.id = u"state"_s, .title = ReadersCard::tr("State in Kafka"), .shownAtFirst = false},
            {.id = u"reason"_s, .title = ReadersCard::tr("Diagnosis"), .shownAtFirst = false}};
}

QVariant cellOf(const ReaderRow& row, int column, int role) {
    const auto& cell = row.cells.at(column);
    if (role == models::kDoubtRole)
        return cell.doubt;
    if (role == Qt::ToolTipRole && column == VerdictColumn)
        return row.cells.at(ReasonColumn).text;
    if (role == Qt::ToolTipRole && column == LineColumn && row.line.contains(-1))
        return ReadersCard::tr("The hatched time is unknown. The group's page says why.");
    if ((role == models::SortRole || role == models::NumberRole) && cell.number)
        return *cell.number;
    return role == Qt::DisplayRole || role == models::SortRole ? cell.text : QVariant();
}

theme::Tone toneOf(const ReaderRow& row) {
    if (row.state() == CellState::Quiet)
        return theme::Tone::Neutral;
    return row.state() == CellState::Error ? theme::Tone::Bad : theme::Tone::Warn;
}

widgets::CellStyle styleOf(const ReaderRow& row, int column) {
    if (column == VerdictColumn && toneOf(row) != theme::Tone::Neutral)
        return {.pill = toneOf(row)};
    if (column == VerdictColumn || column == ReasonColumn)
        return {.ink = theme::Ink::Secondary};
    return {};
}

/// Paints the line of time behind, and hatches its gaps.
class TimeBehindDelegate : public widgets::TableDelegate {
public:
    using RowAt = std::function<ReaderRow(const QModelIndex&)>;
    TimeBehindDelegate(widgets::TableView* view, RowAt rowAt)
        : TableDelegate(view)
        , m_rowAt(std::move(rowAt)) {}

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override {
        TableDelegate::paint(painter, option, index);
        const theme::Theme& t = theme::of(option.widget);
        const ReaderRow row = m_rowAt(index);
        const QRect box = option.rect.adjusted(kCellPad, 5, -kCellPad, -6);
        const auto xOf = [&](qsizetype i) { return box.left() + static_cast<int>(box.width() * i / row.line.size()); };
        QList<double> values;
        for (qsizetype i = 0; i < row.line.size(); ++i) {
            values.append(row.line[i] < 0 ? models::series::kGap : row.line[i] / 100.0);
            if (row.line[i] < 0)
                charts::paintHatching(painter, t, {xOf(i), box.top(), xOf(i + 1) - xOf(i), box.height()}, true);
        }
        widgets::drawSpark(painter, box, values, toneOf(row) == theme::Tone::Neutral ? t.ink3 : t.toneInk(toneOf(row)));
    }

private:
    RowAt m_rowAt;
};

} // namespace

class ReadersModel : public models::SnapshotTableModel<ReaderRow> {
public:
    explicit ReadersModel(QObject* parent)
        : SnapshotTableModel(readerColumns(), parent) {
        setCellFunction(cellOf);
    }

protected:
    [[nodiscard]] QString keyOf(const ReaderRow& row) const override { return row.id(); }
};

ReadersCard::ReadersCard(models::session::ClusterSession* session, QWidget* parent)
    : Card(tr("Who reads it"), {}, parent)
    , m_session(session)
    , m_past(new models::series::PastView(session->metrics(), this))
    , m_model(new ReadersModel(this))
    , m_table(new widgets::TableView(this)) {
    m_table->setAccessibleName(tr("Groups that read this topic"));
    m_table->setSource(m_model);
    m_table->sortByColumn(-1, Qt::AscendingOrder);
    m_table->setInitialWidths({{u"id"_s, 260},
                               {u"verdict"_s, 220},
                               {u"line"_s, 240},
                               {u"members"_s, 104},
                               {u"lag"_s, 104},
                               {u"behind"_s, 126},
                               {u"reason"_s, 300}},
                              u"line"_s);
    m_table->setNarrow({{u"id"_s, 170}, {u"verdict"_s, 190}, {u"behind"_s, 110}},
                       {u"members"_s, u"line"_s, u"behind"_s});
    m_table->setCellStyle(
        [this](const QModelIndex& index) { return styleOf(m_model->rowAt(index.row()), index.column()); });
    const auto rowAt = [this](const QModelIndex& index) { return m_model->rowAt(m_table->sourceIndex(index).row()); };
    m_table->setItemDelegateForColumn(LineColumn, new TimeBehindDelegate(m_table, rowAt));
    widgets::NameColumn::add(m_table, IdColumn);
    fill(m_table);
    widgets::openRowsByClick(m_table);
    connect(m_table, &widgets::TableView::rowActivated, this, &ReadersCard::groupChosen);
    connect(m_past, &models::series::PastView::loaded, this, [this] {
        if (isVisible())
            refresh();
    });
}

void ReadersCard::showReaders(const QString& topic, const charts::Stretch& time) {
    m_topic = topic;
    m_time = time;
    refresh();
}

void ReadersCard::refresh() {
    QList<ReaderRow> rows;
    if (const auto groups = m_session->groups(); groups && !m_topic.isEmpty()) {
        auto* diagnoser = models::diagnosis::Diagnoser::of(m_session);
        const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
        for (const auto& group : groups->groups) {
            if (readsTopic(group, m_topic))
                rows.append(readerRow(group, *diagnoser->summary(group.id, m_topic),
                                      models::diagnosis::problemOf(*m_session, group.id, m_topic), m_topic, nowMs));
        }
    }
    std::ranges::stable_sort(rows, std::greater(), &ReaderRow::state);
    const qsizetype lineCount = parentWidget()->isVisible() ? std::min(rows.size(), kLinesMax) : 0;
    QList<models::series::SeriesKey> keys;
    for (qsizetype i = 0; i < lineCount; ++i)
        keys.append(timeBehindKey(rows[i].id()));
    if (!keys.isEmpty())
        m_past->want(keys, m_time.fromMs, m_time.toMs, kLineColumns);
    for (qsizetype i = 0; i < lineCount; ++i)
        rows[i].line = timeBehindOf(rows[i].id());
    m_model->setRows(rows);
    m_table->setVisible(!rows.isEmpty());
    body()->setContentsMargins(1, 12, 1, rows.isEmpty() ? 12 : 4);
    if (rows.isEmpty()) {
        explainEmptyList();
        return;
    }
    setNote({});
    const auto rowsShown = static_cast<int>(std::min<qsizetype>(rows.size(), kRowsShownMax));
    m_table->setFixedHeight(m_table->horizontalHeader()->sizeHint().height() + rowsShown * theme::of(this).rowHeight());
}

QList<int> ReadersCard::timeBehindOf(const QString& group) const {
    const qint64 stepMs = models::series::columnStepMs(m_time.toMs - m_time.fromMs, kLineColumns);
    const qint64 fromMs = models::series::roundedDown(m_time.fromMs, stepMs);
    auto buckets = m_past->cut(timeBehindKey(group), m_time.fromMs, m_time.toMs, kLineColumns);
    buckets.removeIf([](const auto& bucket) { return bucket.isGap(); });
    double highest = kLineScaleMinMs;
    for (const auto& bucket : std::as_const(buckets))
        highest = std::max(highest, bucket.max);
    // Each column has two points, so that a single one between gaps is drawn too.
    QList<int> line(2 * ((m_time.toMs - 1 - fromMs) / stepMs + 1), -1);
    for (const auto& bucket : std::as_const(buckets)) {
        const qsizetype at = 2 * ((bucket.startMs - fromMs) / stepMs);
        if (at < 0 || at >= line.size())
            continue;
        line[at] = line[at + 1] = qRound(100 * bucket.max / highest);
        if (at > 0 && line[at - 1] >= 0)
            line[at - 1] = (line[at - 2] + line[at]) / 2;
    }
    return line;
}

/// The page's header says why groups may be missing.
void ReadersCard::explainEmptyList() {
    const auto groups = m_session->groups();
    setNote(groups && groups->completeness.isExact() ? tr("No consumer group") : tr("Unknown"));
}

QStringList ReadersCard::firstGroups() const {
    QStringList groups;
    for (const ReaderRow& row : m_model->rows().mid(0, kReconstructedMax))
        groups.append(row.id());
    groups.sort(); // The request stays the same when they only change places.
    return groups;
}

} // namespace ui::topics
