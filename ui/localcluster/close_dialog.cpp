#include "ui/localcluster/close_dialog.h"

#include <QCheckBox>
#include <QLocale>
#include <QVBoxLayout>

namespace ui::localcluster {

namespace {

constexpr qsizetype kProgramsShown = 5;

QString connectedText(const QStringList& programs) {
    const auto more = static_cast<int>(programs.size() - kProgramsShown);
    if (more > 0)
        return CloseDialog::tr("%1 and %n more program(s)", nullptr, more)
            .arg(programs.mid(0, kProgramsShown).join(QStringLiteral(", ")));
    return QLocale().createSeparatedList(programs);
}

QString runningText(const CloseQuestion& question) {
    return CloseDialog::tr("Still connected: %1. Clients stop working without the cluster.")
        .arg(connectedText(question.programs));
}

QString watchingText() {
    return CloseDialog::tr("Alerts stop when Samsa quits, unless it keeps watching in the background.");
}

} // namespace

CloseDialog::CloseDialog(const CloseQuestion& question, QWidget* near)
    : Dialog({}, {}, near)
    , m_always(new QCheckBox(tr("Remember my choice"), this)) {
    addChoice(tr("Cancel"), theme::ButtonKind::Quiet, [this] { dismiss(); });
    if (question.watched.isEmpty())
        askAboutRunning(question);
    else if (question.used.isEmpty())
        askAboutWatching(question);
    else
        askAboutBoth(question);
    m_always->setChecked(!question.watched.isEmpty());
    body()->addWidget(m_always);
    setProblem(question.obstacles.join(u'\n'));
}

void CloseDialog::askAboutRunning(const CloseQuestion& question) {
    setTitle(tr("Keep %1 running?").arg(QLocale().createSeparatedList(question.used)));
    setText(runningText(question));
    addChoice(question.used.size() == 1 ? tr("Stop the cluster") : tr("Stop the clusters"), theme::ButtonKind::Normal,
              [this] { choose({.keepsRunning = false}); });
    addChoice(tr("Keep running"), theme::ButtonKind::Primary, [this] { choose({.keepsRunning = true}); });
}

void CloseDialog::askAboutWatching(const CloseQuestion& question) {
    setTitle(tr("Keep watching %1?").arg(QLocale().createSeparatedList(question.watched)));
    setText(watchingText());
    addChoice(tr("Stop watching"), theme::ButtonKind::Normal, [this] { choose({.keepsWatching = false}); });
    addChoice(tr("Keep watching"), theme::ButtonKind::Primary, [this] { choose({.keepsWatching = true}); });
}

void CloseDialog::askAboutBoth(const CloseQuestion& question) {
    setTitle(tr("Keep %1 running, and keep watching %2?")
                 .arg(QLocale().createSeparatedList(question.used), QLocale().createSeparatedList(question.watched)));
    setText(runningText(question) + u'\n' + watchingText());
    const auto addOption = [this](const QString& text) {
        auto* box = new QCheckBox(text, this);
        box->setChecked(true);
        body()->addWidget(box);
        return box;
    };
    const auto* running = addOption(tr("Keep running"));
    auto* watching = addOption(tr("Keep watching"));
    setTabOrder(watching, m_always);
    addChoice(tr("Close the window"), theme::ButtonKind::Primary, [this, running, watching] {
        choose({.keepsRunning = running->isChecked(), .keepsWatching = watching->isChecked()});
    });
}

void CloseDialog::choose(CloseAnswer answer) {
    answer.isRemembered = m_always->isChecked();
    dismiss();
    emit chosen(answer);
}

} // namespace ui::localcluster
