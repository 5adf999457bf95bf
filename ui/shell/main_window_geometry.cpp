// The window's size and position, and the width of its sidebar.
#include "ui/shell/main_window.h"

#include <QGuiApplication>
#include <QLayout>
#include <QScreen>
#include <QStyle>
#include <QWindow>

namespace ui::shell {

using namespace Qt::StringLiterals;

namespace {
constexpr QSize kFrameGuess(2, 32);
constexpr int kSidebarWide = 200;
constexpr int kSidebarNarrow = 168;
constexpr int kWideFrom = 1240;
constexpr int kDrawerBelow = 1000;
} // namespace

void MainWindow::placeSidebar() {
    const double scale = std::max(1.0, theme::of(this).textScale);
    const bool drawer = width() < kDrawerBelow * scale;
    const int side = qRound((drawer || width() >= kWideFrom * scale ? kSidebarWide : kSidebarNarrow) * scale);
    const int docked = drawer ? 0 : side;
    const bool rtl = layoutDirection() == Qt::RightToLeft;
    m_drawerOpen = m_drawerOpen && drawer;
    m_drawerButton->setVisible(drawer);
    m_brand->setMinimumWidth(docked);
    m_body->layout()->setContentsMargins(rtl ? 0 : docked, 0, rtl ? docked : 0, 0);
    m_sidebar->setGeometry(QStyle::visualRect(layoutDirection(), m_body->rect(), QRect(0, 0, side, m_body->height())));
    m_sidebar->setVisible(!drawer || m_drawerOpen);
    m_sidebar->raise();
}

void MainWindow::setDrawerOpen(bool open) {
    if (std::exchange(m_drawerOpen, open) == open)
        return;
    const bool hadFocus = m_sidebar->isAncestorOf(focusWidget());
    placeSidebar();
    if (m_drawerOpen)
        m_sidebar->list()->setFocus(Qt::ShortcutFocusReason);
    else if (hadFocus && !open)
        focusPage();
}

void MainWindow::rememberGeometry() {
    if (!m_restored || !isVisible())
        return;
    m_state.setValue(u"window"_s, QStringLiteral("maximized"), isMaximized());
    if (isMaximized() || isFullScreen())
        return;
    m_state.setValue(u"window"_s, QStringLiteral("size"), QStringLiteral("%1x%2").arg(width()).arg(height()));
    if (QGuiApplication::platformName() != QStringLiteral("wayland"))
        m_state.setValue(u"window"_s, QStringLiteral("position"), QStringLiteral("%1,%2").arg(x()).arg(y()));
}

void MainWindow::restoreGeometryState() {
    const QRect screen = QGuiApplication::primaryScreen() ? QGuiApplication::primaryScreen()->availableGeometry()
                                                          : QRect(0, 0, 1440, 900);
    const QStringList size = m_state.value(u"window"_s, QStringLiteral("size")).toString().split(u'x');
    QSize wanted = size.size() == 2 ? QSize(size[0].toInt(), size[1].toInt()) : QSize(1440, 900);
    if (wanted.width() < 400 || wanted.height() < 300)
        wanted = {1440, 900};
    resize(wanted.boundedTo(screen.size() - kFrameGuess)); // fitToScreen() corrects the guess.
    const QStringList at = m_state.value(u"window"_s, QStringLiteral("position")).toString().split(u',');
    if (at.size() == 2) {
        const QPoint point(at[0].toInt(), at[1].toInt());
        // If that screen is gone, the system chooses the position.
        if (QGuiApplication::screenAt(point + QPoint(40, 20)))
            move(point);
    }
    if (m_state.value(u"window"_s, QStringLiteral("maximized")).toBool())
        setWindowState(Qt::WindowMaximized);
    m_restoredSize = this->size();
    m_restored = true;
}

void MainWindow::fitToScreen() {
    if (m_fitted || !windowHandle() || isMaximized() || isFullScreen())
        return;
    const QMargins frame = windowHandle()->frameMargins();
    if (frame.isNull())
        return; // It has no frame yet.
    m_fitted = true;
    if (size() != m_restoredSize) // --size, or the user, has asked for this size.
        return;
    const QRect free = screen()->availableGeometry();
    const QSize most = free.size() - QSize(frame.left() + frame.right(), frame.top() + frame.bottom());
    if (width() > most.width() || height() > most.height())
        resize(size().boundedTo(most));
    const QPoint corner(
        std::clamp(x(), free.left(), std::max(free.left(), free.right() + 1 - width() - frame.left() - frame.right())),
        std::clamp(y(), free.top(), std::max(free.top(), free.bottom() + 1 - height() - frame.top() - frame.bottom())));
    if (corner != pos())
        move(corner);
}

} // namespace ui::shell
