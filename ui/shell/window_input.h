#pragma once
// Input that no single widget sees: Alt on its own, Ctrl+click, and the mouse's Back and Forward buttons. It also
// drops the second half of a double click whose first half has led to another page.

#include <QObject>
#include <QPoint>
#include <QPointer>
#include <optional>

namespace ui::shell {

class WindowInput : public QObject {
    Q_OBJECT
public:
    explicit WindowInput(QWidget* window);
    /// Whether the event being handled is a click with Ctrl or with the middle button. It is true once for each click.
    bool takeNewTabClick() { return std::exchange(m_newTabClick, false); }

signals:
    void altTapped();
    void historyWanted(int by);
    void pressed(QWidget* widget); ///< A mouse button went down on this widget.

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    QWidget* m_window;
    QPointer<QWidget> m_pressed; ///< The widget under the last press, which was at m_pressedAt.
    std::optional<QPoint> m_pressedAt;
    bool m_altAlone = false;
    bool m_newTabClick = false;
};

} // namespace ui::shell
