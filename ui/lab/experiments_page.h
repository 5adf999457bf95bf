#pragma once
// Experiments > Live: the map and the timeline, beside the active faults, the check-up, the snapshots and the clock.
// The view's keys are "events" and "range", the timeline's choices.

#include "ui/lab/lab_page.h"
#include "ui/lab/rows.h"

namespace ui::lab {

class ClusterMap;
class TimelineCard;

class ExperimentsPage : public LabPage {
    Q_OBJECT
public:
    ExperimentsPage(shell::PageContext& context, LabTools tools, QWidget* parent);

    void open(const shell::Location& place) override;
    [[nodiscard]] shell::PageHeader header() const override;
    [[nodiscard]] QWidget* firstFocus() override;

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    struct Panel {
        widgets::Card* card = nullptr;
        RowList* rows = nullptr;
    };
    void makeActions();
    void showContent() override;
    void showMap(qint64 nowMs);
    [[nodiscard]] QList<shell::Pill> statePills() const;
    // experiments_cards.cpp
    Panel addPanel(QVBoxLayout* column, const QString& title, QAction* action = nullptr, const QString& icon = {});
    void makeCards(QVBoxLayout* column);
    /// A row that stands in for an empty list, or for one that has not arrived.
    [[nodiscard]] RowSpec placeholder(Part part, const QString& whenEmpty) const;
    void showGuide();
    void loseFirstResponse();
    void showFaults();
    void showFindings();
    void showSnapshots(qint64 nowMs);
    void showClock();
    void showSnapshotMenu(const QString& tag);
    void promptForSnapshot();
    void promptForFork(const QString& tag);
    void promptForDuration();
    void saveFaultsAsScript();

    ClusterMap* m_map;
    LiveMark* m_live;
    TimelineCard* m_timeline;
    QWidget* m_side;
    Panel m_guide, m_faults, m_findings, m_snapshots;
    SpanLabel* m_findingsNote = nullptr;
    SpanLabel* m_clockNote = nullptr;
    shell::Action* m_add = nullptr;
    shell::Action* m_healAll = nullptr;
    shell::Action* m_chaos = nullptr;
    shell::Action* m_save = nullptr;
    shell::Action* m_take = nullptr;
    shell::Action* m_advance = nullptr;
};

} // namespace ui::lab
