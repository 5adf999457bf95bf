#include "ui/compose/readers_card.h"

#include "models/base/format.h"
#include "models/diagnosis/group_status.h"
#include "models/session/cluster_session.h"
#include "ui/compose/composer.h"
#include "ui/compose/fitted_table.h"
#include "ui/shell/pieces.h"

using namespace Qt::StringLiterals;

namespace ui::compose {

using models::CellState;

namespace {

/// Returns nothing if the group does not read the topic.
std::optional<models::PlainRow> readerRowOf(models::session::ClusterSession* session,
                                            const models::session::Group& group, const QString& topic) {
    models::FigureSum sum;
    bool reads = false;
    for (const auto& partition : group.partitions) {
        if (partition.partition.topic == topic) {
            sum.add(partition.lagFigure());
            reads = true;
        }
    }
    if (!reads)
        return std::nullopt;
    const auto status = models::diagnosis::statusOf(*session, group, topic);
    auto state = CellState::Quiet;
    if (status.isAlarming())
        state = status.level == models::diagnosis::GroupStatus::Level::Error ? CellState::Error : CellState::Warning;
    const auto lag = sum.total();
    return models::PlainRow{group.id,
                            {{group.id},
                             models::stateCell(status.label, state),
                             models::doubtedCell(lag, models::format::count(lag.value))}};
}

} // namespace

ReadersCard::ReadersCard(Composer* composer, models::session::ClusterSession* session, QWidget* parent)
    : SideCard(tr("Who reads it"), parent)
    , m_session(session)
    , m_table(new FittedTable(tr("Groups that read this topic"), this)) {
    fill(m_table);
    connect(m_table, &FittedTable::rowOpened, this, &ReadersCard::groupChosen);
    // The summary is in view while the card is folded, so it is the page's visibility that counts.
    connect(session, &models::session::ClusterSession::groupsChanged, this, [this, parent] {
        if (parent->isVisible())
            refresh();
    });
    // A page that is shown again resumes its Composer.
    connect(composer, &Composer::changed, this, [this, composer] {
        if (std::exchange(m_topic, composer->draft().topic) != composer->draft().topic ||
            m_generation != m_session->groups().generation)
            refresh();
    });
    refresh();
}

void ReadersCard::setRowsShown(int rows) {
    m_table->setRowsShown(rows);
}

void ReadersCard::refresh() {
    models::PlainTable table{{{u"group"_s, tr("Group")},
                              {u"state"_s, tr("State"), false, tr("For this topic only")},
                              {u"lag"_s, tr("Lag"), true, tr("Unread messages in this topic")}}};
    const auto groups = m_session->groups();
    m_generation = groups.generation;
    if (groups && !m_topic.isEmpty())
        for (const auto& group : groups->groups)
            if (const auto row = readerRowOf(m_session, group, m_topic))
                table.rows.append(*row);
    std::ranges::stable_sort(table.rows, std::greater(),
                             [](const models::PlainRow& row) { return row.cells[1].state; });
    m_table->showTable(table, u"group"_s);
    explainList(table.rows.size());
}

void ReadersCard::explainList(qsizetype count) {
    const auto groups = m_session->groups();
    const bool isComplete = groups && groups->completeness.isExact();
    const QString counted = count == 1 ? tr("1 group") : tr("%1 groups").arg(models::format::count(count));
    if (count == 0)
        setSummary({});
    else
        setSummary(isComplete ? counted : tr("At least %1").arg(counted));
    setToolTip(groups && !isComplete
                   ? shell::plainToolTip(tr("There may be more, because %1.").arg(groups->completeness.reason))
                   : QString());
    m_table->setEmptyText(groups ? tr("None is known, but there may be some.")
                                 : tr("The cluster has not listed its groups yet."));
    setHasContent(!m_topic.isEmpty() && (count > 0 || !isComplete));
}

} // namespace ui::compose
