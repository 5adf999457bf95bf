#include "ui/shell/manual_link.h"

#include "ui/shell/main_window.h"
#include "ui/widgets/dialog.h"

#include <QKeyEvent>

namespace ui::shell {

namespace {

struct ManualLinkText {
    Q_DECLARE_TR_FUNCTIONS(ManualLink)
};

/// A dialog keeps all keys from the window's shortcuts, so it needs an F1 of its own.
class HelpKey : public QObject {
public:
    explicit HelpKey(QAction* help)
        : QObject(help)
        , m_help(help) {}

    bool eventFilter(QObject*, QEvent* event) override {
        if (event->type() != QEvent::KeyPress || static_cast<QKeyEvent*>(event)->key() != Qt::Key_F1)
            return false;
        m_help->trigger();
        return true;
    }

private:
    QAction* m_help;
};

void readWhileDialogWaits(MainWindow& window, widgets::Dialog* dialog, const QString& subject) {
    const QPointer<Page> origin = window.page();
    const QPointer<Tab> tab = window.currentTab();
    dialog->suspend();
    if (window.place().kind == kManualPage)
        window.goInNewTab(manualAbout(subject));
    else
        showManual(window, manualAbout(subject));
    if (!origin)
        return dialog->dismiss();
    const QString text = ManualLinkText::tr("“%1” is waiting in its tab.").arg(dialog->accessibleName());
    window.notify({text, theme::Tone::Info, ManualLinkText::tr("Return"), [&window, tab] { window.showTab(tab); }});
    auto* waiting = new QObject(dialog);
    QObject::connect(origin, &QObject::destroyed, waiting, [dialog] { dialog->deleteLater(); });
    QObject::connect(&window, &MainWindow::currentLocationChanged, waiting, [&window, dialog, origin, text, waiting] {
        if (!origin || window.page() != origin)
            return;
        window.disconnect(waiting);
        waiting->deleteLater();
        window.withdrawNotice(text);
        dialog->resume();
    });
}

} // namespace

Location manualAbout(const QString& subject) {
    return {{}, kManualPage, {}, {{kManualSubjectKey, subject}}};
}

void showManual(MainWindow& window, const Location& place) {
    const auto showsManual = [](const Tab* tab) { return tab != nullptr && tab->location().kind == kManualPage; };
    const auto other = std::ranges::find_if(window.tabs(), showsManual);
    if (other == window.tabs().end())
        return window.goInNewTab(place);
    if (!showsManual(window.currentTab()))
        window.showTab(*other);
    window.go(place);
}

void linkToManual(widgets::Dialog* dialog, const QString& subject) {
    auto* window = qobject_cast<MainWindow*>(dialog->window());
    if (window == nullptr)
        return;
    QAction* help = dialog->addChoice(ManualLinkText::tr("Help"), theme::ButtonKind::Quiet,
                                      [window, dialog, subject] { readWhileDialogWaits(*window, dialog, subject); });
    dialog->installEventFilter(new HelpKey(help));
}

} // namespace ui::shell
