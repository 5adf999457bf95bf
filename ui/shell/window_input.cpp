#include "ui/shell/window_input.h"

#include <QApplication>
#include <QKeyEvent>
#include <QTimer>
#include <QWidget>

namespace ui::shell {

WindowInput::WindowInput(QWidget* window)
    : QObject(window)
    , m_window(window) {
    qApp->installEventFilter(this);
}

bool WindowInput::eventFilter(QObject* watched, QEvent* event) {
    const auto inWindow = [this, watched] {
        return watched->isWidgetType() && static_cast<QWidget*>(watched)->window() == m_window;
    };
    switch (event->type()) {
    case QEvent::ShortcutOverride:
    case QEvent::KeyPress: {
        const auto* key = static_cast<QKeyEvent*>(event);
        m_newTabClick = false;
        // An open menu closes on Alt, and must not open again when the key is released.
        if (watched->isWidgetType())
            m_altAlone = key->key() == Qt::Key_Alt && (key->modifiers() & ~Qt::AltModifier) == 0 && inWindow();
        break;
    }
    case QEvent::KeyRelease:
        if (inWindow() && std::exchange(m_altAlone, false) && static_cast<QKeyEvent*>(event)->key() == Qt::Key_Alt)
            emit altTapped();
        break;
    case QEvent::MouseButtonPress:
    case QEvent::MouseButtonRelease:
    case QEvent::MouseButtonDblClick: {
        const auto* mouse = static_cast<QMouseEvent*>(event);
        m_altAlone = false;
        m_newTabClick = mouse->button() == Qt::MiddleButton || mouse->modifiers().testFlag(Qt::ControlModifier);
        if (m_newTabClick)
            QTimer::singleShot(0, this, [this] { m_newTabClick = false; });
        if (event->type() == QEvent::MouseButtonRelease || !inWindow())
            break;
        if (mouse->button() == Qt::BackButton || mouse->button() == Qt::ForwardButton) {
            emit historyWanted(mouse->button() == Qt::BackButton ? -1 : 1);
            return true;
        }
        const QPoint at = m_window->mapFromGlobal(mouse->globalPosition().toPoint());
        if (event->type() == QEvent::MouseButtonDblClick && m_pressedAt &&
            (at - *m_pressedAt).manhattanLength() <= QApplication::startDragDistance() &&
            (!m_pressed || !m_pressed->isVisible()))
            return true;
        m_pressed = m_window->childAt(at);
        m_pressedAt = at;
        if (m_pressed)
            emit pressed(m_pressed);
        break;
    }
    case QEvent::Shortcut:
    case QEvent::Wheel:
    case QEvent::WindowDeactivate:
        m_altAlone = false;
        break;
    default:
        break;
    }
    return false;
}

} // namespace ui::shell
