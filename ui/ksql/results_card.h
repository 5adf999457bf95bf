#pragma once
// What ksqlDB answered: the tables of statements that read, and the rows of a SELECT as they arrive.

#include "models/ksql/live_query.h"
#include "models/operations/answer.h"
#include "ui/widgets/card.h"

class QComboBox;
class QStackedWidget;

namespace ui::widgets {
class PlainTableView;
class StateStack;
} // namespace ui::widgets

namespace ui::ksql {

class ResultsCard : public widgets::Card {
    Q_OBJECT
public:
    explicit ResultsCard(QWidget* parent);

    /// Each of these four removes the tables.
    void showMessage(const QString& title, const QString& text, QAction* next = nullptr);
    void showWaiting();
    void showFailure(const models::Error& error);
    void showAnswer(const models::operations::Answer& answer);
    /// Adds the table of a SELECT to those that are shown, or updates it.
    void showRows(const models::ksql::LiveQuery::Snapshot& snapshot);

private:
    void clear();
    widgets::PlainTableView* addTable(const QString& title, const models::PlainTable& table);

    QComboBox* m_choice;
    QStackedWidget* m_tables;
    widgets::StateStack* m_stack;
    widgets::PlainLabel* m_problem;
    widgets::PlainTableView* m_rows = nullptr;
};

} // namespace ui::ksql
