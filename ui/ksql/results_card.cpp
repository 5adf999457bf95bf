#include "ui/ksql/results_card.h"

#include "ui/shell/error_text.h"
#include "ui/widgets/label.h"
#include "ui/widgets/plain_table_view.h"
#include "ui/widgets/state_view.h"

#include <QComboBox>
#include <QScrollBar>

namespace ui::ksql {

using namespace Qt::StringLiterals;
using State = models::ksql::LiveQuery::State;

ResultsCard::ResultsCard(QWidget* parent)
    : Card(tr("Results"), {}, parent)
    , m_choice(new QComboBox(this))
    , m_tables(new QStackedWidget(this))
    , m_stack(new widgets::StateStack(m_tables, this))
    , m_problem(new widgets::PlainLabel({}, this, theme::Face::Text, theme::Ink::Bad)) {
    m_choice->setAccessibleName(tr("Table of results"));
    m_choice->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    head()->addWidget(m_problem->shrinkable());
    head()->addWidget(m_choice);
    connect(m_choice, &QComboBox::currentIndexChanged, m_tables, &QStackedWidget::setCurrentIndex);
    m_stack->state()->asSecond();
    fill(m_stack);
    showMessage(tr("Nothing has run yet"),
                tr("Write a statement and press %1, or double-click a stream.")
                    .arg(QKeySequence(Qt::CTRL | Qt::Key_Enter).toString(QKeySequence::NativeText)));
}

void ResultsCard::clear() {
    m_choice->clear();
    m_choice->hide();
    m_problem->hide();
    while (m_tables->count() > 0)
        delete m_tables->widget(0);
    m_rows = nullptr;
    setNote({});
    m_stack->showState();
}

void ResultsCard::showMessage(const QString& title, const QString& text, QAction* next) {
    clear();
    m_stack->state()->showEmpty(title, text, next, u"ksql"_s);
}

void ResultsCard::showWaiting() {
    clear();
    m_stack->state()->showLoading(tr("Waiting for ksqlDB"));
}

void ResultsCard::showFailure(const models::Error& error) {
    clear();
    m_stack->state()->showFailed(tr("The statement failed"), shell::whatFailed(error), {});
}

widgets::PlainTableView* ResultsCard::addTable(const QString& title, const models::PlainTable& table) {
    constexpr int kColumnWidth = 140;
    constexpr int kNumberWidth = 190; // A BIGINT is often an ID, which must not be abbreviated.
    auto* view = new widgets::PlainTableView(title, table, {}, {}, m_tables);
    QHash<QString, int> widths;
    QString last;
    for (const auto& column : table.columns) {
        widths.insert(column.id, column.numeric ? kNumberWidth : kColumnWidth);
        last = column.shownAtFirst ? column.id : last;
    }
    view->setInitialWidths(widths, last);
    view->setNarrow(widths, {}); // Every column was asked for, so the table scrolls rather than drop one.
    view->sortByColumn(-1, Qt::AscendingOrder); // The order of rows and of columns in a DESCRIBE has a meaning.
    m_tables->addWidget(view);
    m_choice->addItem(title);
    m_choice->setVisible(m_choice->count() > 1);
    m_stack->showContent();
    return view;
}

void ResultsCard::showAnswer(const models::operations::Answer& answer) {
    showMessage(tr("Done"), tr("The server's answer has nothing to show."));
    for (const auto& section : answer.sections)
        addTable(section.title, section.table)->setEmptyText(section.emptyText);
    setNote(answer.notes.join(u' '));
}

void ResultsCard::showRows(const models::ksql::LiveQuery::Snapshot& snapshot) {
    if (snapshot.table.columns.isEmpty()) {
        if (snapshot.state == State::Failed)
            showFailure(snapshot.error);
        else if (snapshot.state == State::Stopped)
            showMessage(tr("Stopped"), tr("The server had not answered yet."));
        return;
    }
    if (m_rows == nullptr) {
        m_rows = addTable(tr("Rows"), snapshot.table);
        m_choice->setCurrentIndex(m_choice->count() - 1);
        // The table follows new rows until the user scrolls away from its end.
        auto* bar = m_rows->verticalScrollBar();
        if (snapshot.state == State::Running)
            connect(bar, &QScrollBar::rangeChanged, bar, [bar, end = 0](int, int maximum) mutable {
                if (bar->value() >= std::exchange(end, maximum))
                    bar->setValue(maximum);
            });
    }
    m_rows->setRows(snapshot.table);
    m_rows->setEmptyText(snapshot.state == State::Running    ? tr("No row has arrived yet.")
                         : snapshot.state == State::Complete ? tr("The query returned no rows.")
                                                             : tr("No row arrived before the query ended."));
    const QString rows =
        snapshot.received == 1 ? tr("1 row") : tr("%1 rows").arg(models::format::count(snapshot.received));
    QString note = snapshot.state == State::Running    ? tr("%1 so far").arg(rows)
                   : snapshot.state == State::Complete ? rows
                   : snapshot.state == State::Stopped  ? tr("stopped after %1").arg(rows)
                                                       : tr("failed after %1").arg(rows);
    if (snapshot.received > snapshot.table.rows.size())
        note = tr("%1; the newest %2 are kept").arg(note, models::format::count(snapshot.table.rows.size()));
    setNote(note);
    m_problem->setVisible(snapshot.state == State::Failed);
    if (snapshot.state == State::Failed)
        m_problem->setText(shell::whatFailed(snapshot.error));
}

} // namespace ui::ksql
