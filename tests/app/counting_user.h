#pragma once
// Somebody who works in the real window with mouse and keyboard, and counts the steps. A step is one click, drag or
// menu entry, or filling in one form and pressing Enter. Whatever is not there within a minute throws Stuck.

#include "tests/ui/connections/desk.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/pill.h"
#include "ui/widgets/plan_dialog.h"
#include "ui/widgets/table_view.h"

#include <QAbstractSpinBox>
#include <QApplication>
#include <QContextMenuEvent>
#include <QHeaderView>
#include <QLabel>
#include <QListView>
#include <QMenu>
#include <QRadioButton>
#include <QTimer>

namespace tests {

struct Stuck {
    QString what;
};

/// The first value of `look` that is true. It is not evaluated again after that.
template <class Look>
auto waitUntil(const QString& what, const Look& look) {
    for (const QDeadlineTimer deadline(60'000); !deadline.hasExpired(); QTest::qWait(20))
        if (auto found = look())
            return found;
    throw Stuck{what};
}
#define UNTIL(...) tests::waitUntil(QStringLiteral(#__VA_ARGS__), [&] { return static_cast<bool>((__VA_ARGS__)); })

class CountingUser {
public:
    using Table = ui::widgets::TableView;
    explicit CountingUser(Desk& desk)
        : m_desk(desk) {}

    int steps = 0;
    int fields = 0; ///< that were filled in
    QString plan;   ///< the text of the last one

    /// Clicks an entry of the sidebar, and then one of its sub-tabs.
    void open(const QString& page, const QString& subTab = {}) {
        auto* list = named<QListView>("Pages and topics");
        const auto entry = waitUntil(page, [&] {
            const auto found =
                list->model()->match(list->model()->index(0, 0), Qt::DisplayRole, page, 1, Qt::MatchExactly);
            return found.isEmpty() ? std::nullopt : std::optional(found.first());
        });
        click(list->viewport(), list->visualRect(*entry).center());
        if (!subTab.isEmpty())
            press(subTab);
    }
    void press(const QString& text) {
        click(find<QPushButton>(text, [&](const auto* each) { return each->text() == text && each->isEnabled(); }));
    }
    void tick(const QString& text) {
        auto* choice = find<QRadioButton>(text, [&](const auto* each) { return each->text() == text; });
        click(choice, {8, choice->height() / 2});
    }
    /// Typing alone is no step.
    void write(const char* name, const QString& text) { type(named<QLineEdit>(name), text); }
    /// Types into a field and presses Enter.
    void enter(const char* name, const QString& text) {
        auto* field = named<QLineEdit>(name);
        type(field, text);
        QTest::keyClick(field, Qt::Key_Return);
        ++steps;
    }
    void follow(const QString& pill) {
        click(find<ui::widgets::PillLabel>(
            pill, [&](const auto* each) { return each->isLink() && has(each->text(), pill); }));
    }
    void showTab(const char* tabs, int index) {
        auto* bar = named<ui::widgets::SegmentedChoice>(tabs);
        if (bar->current() == index)
            return;
        for (int x = 4; x < bar->width() && bar->current() != index; x += 20) // it does not tell where its tabs are
            QTest::mouseClick(bar, Qt::LeftButton, {}, {x, bar->height() / 2});
        ++steps;
    }
    /// Opens a list of choices, and takes one.
    void pick(const char* box, const QString& entry) {
        take(named<QComboBox>(box), entry);
        steps += 2;
    }
    void sortBy(const char* table, const QString& title) {
        auto* header = named<Table>(table)->horizontalHeader();
        for (int column = 0; column < header->count(); ++column)
            if (header->model()->headerData(column, Qt::Horizontal) == title)
                click(header->viewport(),
                      {header->sectionViewportPosition(column) + header->sectionSize(column) / 2, 8});
    }
    void select(const char* table, const QString& pattern) {
        click(named<Table>(table)->viewport(), pointOf(table, pattern));
    }
    /// A double click counts as one step.
    void activate(const char* table, const QString& pattern) {
        select(table, pattern);
        QTest::mouseDClick(named<Table>(table)->viewport(), Qt::LeftButton, {}, pointOf(table, pattern));
    }
    void drag(const char* table, const QString& first, const QString& last) {
        auto* viewport = named<Table>(table)->viewport();
        const QPoint to = pointOf(table, last), from = pointOf(table, first);
        QTest::mousePress(viewport, Qt::LeftButton, {}, from);
        QMouseEvent move(QEvent::MouseMove, to, viewport->mapToGlobal(to), Qt::NoButton, Qt::LeftButton, {});
        QApplication::sendEvent(viewport, &move);
        QTest::mouseRelease(viewport, Qt::LeftButton, {}, to);
        ++steps;
    }
    /// Right-clicks a row, then clicks each of `entries` in the menu and its submenus.
    void choose(const char* table, const QString& pattern, const QStringList& entries) {
        auto* viewport = named<Table>(table)->viewport();
        const QPoint point = pointOf(table, pattern);
        const int before = steps++;
        QTest::mouseClick(viewport, Qt::RightButton, {}, point);
        QTimer::singleShot(0, viewport, [&] { walk(entries); });
        QContextMenuEvent event(QContextMenuEvent::Mouse, point, viewport->mapToGlobal(point));
        QApplication::sendEvent(viewport, &event);
        if (steps != before + 1 + entries.size())
            throw Stuck{entries.join(u'>')};
    }
    /// Fields and lists of choices of the open form, by name.
    void fill(const QList<std::pair<const char*, QString>>& values) {
        UNTIL(m_desk.dialog());
        QWidget* field = nullptr;
        for (const auto& [name, text] : values) {
            field = named<QWidget>(name);
            if (auto* box = qobject_cast<QComboBox*>(field);
                box != nullptr && (!box->isEditable() || box->findText(text, Qt::MatchStartsWith) >= 0))
                take(box, text);
            else
                type(field, text);
        }
        const QPointer form = m_desk.dialog();
        QTest::keyClick(field, Qt::Key_Return);
        fields += static_cast<int>(values.size());
        ++steps;
        UNTIL(m_desk.dialog() != form || form.isNull());
    }
    /// Agrees to the plan. Where it asks for a name, that is `typed`.
    void confirm(const QString& typed = {}) {
        const QPointer dialog = waitUntil(QStringLiteral("a plan"),
                                          [&] { return qobject_cast<ui::widgets::PlanDialog*>(m_desk.dialog()); });
        plan = text();
        if (auto* field = dialog->findChild<QLineEdit*>()) {
            type(field, typed);
            ++fields;
        }
        QTest::keyClick(dialog, Qt::Key_Return);
        ++steps;
        UNTIL(dialog.isNull() || dialog->isHidden());
    }

    /// The rows of a table, each with its cells joined by '|'.
    QStringList rows(const char* table) {
        const auto* model = named<Table>(table)->model();
        QStringList all;
        for (int row = 0; row < model->rowCount(); ++row) {
            QStringList cells;
            for (int column = 0; column < model->columnCount(); ++column)
                cells.append(model->index(row, column).data().toString());
            all.append(cells.join(u'|'));
        }
        return all;
    }
    /// The cells of the first row that matches.
    QStringList row(const char* table, const QString& pattern) {
        const int number = numberOf(table, pattern);
        return rows(table)[number].split(u'|');
    }
    /// The labels and pills of the open dialog, or else of the window.
    QString text() {
        QStringList texts;
        for (const auto* each : front()->findChildren<QWidget*>()) {
            if (const auto* label = qobject_cast<const QLabel*>(each); label && each->isVisible())
                texts.append(label->text());
            if (const auto* pill = qobject_cast<const ui::widgets::PillLabel*>(each); pill && each->isVisible())
                texts.append(pill->text());
        }
        return texts.join(u'\n');
    }
    void read(const QString& pattern) {
        waitUntil(pattern, [&] { return has(text(), pattern); });
    }
    static bool has(const QString& text, const QString& pattern) {
        return text.contains(QRegularExpression(pattern, QRegularExpression::MultilineOption));
    }

private:
    QWidget* front() { return m_desk.dialog() != nullptr ? static_cast<QWidget*>(m_desk.dialog()) : &m_desk.main(); }
    template <class Widget, class Wanted>
    Widget* find(const QString& what, const Wanted& wanted) {
        return waitUntil(what, [&]() -> Widget* {
            for (auto* each : front()->findChildren<Widget*>())
                if (each->isVisible() && wanted(each))
                    return each;
            return nullptr;
        });
    }
    template <class Widget>
    Widget* named(const char* name) {
        const QString wanted = QString::fromUtf8(name);
        return find<Widget>(wanted, [&](const QWidget* each) {
            return each->accessibleName() == wanted && !qobject_cast<const QLabel*>(each) &&
                   each->focusPolicy() != Qt::NoFocus;
        });
    }
    int numberOf(const char* table, const QString& pattern) {
        qsizetype number = -1;
        try {
            UNTIL((number = rows(table).indexOf(QRegularExpression(QStringLiteral("(?s).*(%1).*").arg(pattern)))) >= 0);
        } catch (const Stuck&) {
            throw Stuck{QStringLiteral("%1 is not among:\n%2").arg(pattern, rows(table).join(u'\n'))};
        }
        return static_cast<int>(number);
    }
    QPoint pointOf(const char* table, const QString& pattern) {
        const int number = numberOf(table, pattern);
        auto* view = named<Table>(table);
        view->scrollTo(view->model()->index(number, 0));
        return {20, view->rowViewportPosition(number) + view->rowHeight(number) / 2};
    }
    void click(QWidget* widget, const QPoint& point = {}) {
        QTest::mouseClick(widget, Qt::LeftButton, {}, point);
        QCoreApplication::processEvents();
        ++steps;
    }
    void walk(const QStringList& entries) {
        auto* menu = qobject_cast<QMenu*>(QApplication::activePopupWidget());
        for (const auto& text : entries) {
            const auto actions = menu != nullptr ? menu->actions() : QList<QAction*>();
            const auto found = std::ranges::find(actions, text, &QAction::text);
            if (found == actions.end() || !(*found)->isEnabled())
                break;
            menu->setActiveAction(*found);
            QTest::keyClick(menu, Qt::Key_Return);
            menu = QMenu::menuInAction(*found);
            ++steps;
        }
        while (auto* open = QApplication::activePopupWidget())
            open->close();
    }
    static void take(QComboBox* box, const QString& entry) {
        const int index = box->findText(entry, Qt::MatchStartsWith);
        if (index < 0)
            throw Stuck{entry};
        box->setCurrentIndex(index);
        emit box->activated(index);
    }
    static void type(QWidget* field, const QString& text) {
        field->setFocus();
        QTest::keyClick(field, Qt::Key_A, Qt::ControlModifier);
        QTest::keyClicks(field, text);
        if (auto* suggestions = QApplication::activePopupWidget())
            suggestions->close();
    }

    Desk& m_desk;
};

} // namespace tests
