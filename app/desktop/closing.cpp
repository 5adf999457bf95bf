#include "app/desktop/closing.h"

#include "ui/shell/keep_watching.h"

namespace app::desktop {

using namespace models;
using namespace Qt::StringLiterals;
using ui::localcluster::CloseAnswer;
using ui::localcluster::CloseQuestion;
using workbench::Services;

namespace {

const auto kClosingGroup = u"window"_s;
const auto kRunningClusters = u"runningClusters"_s; ///< It is "keep" or "stop". Without a value, Samsa asks.

QString choiceForClusters(const ui::shell::WindowState& state) {
    return state.value(kClosingGroup, kRunningClusters).toString();
}

} // namespace

Closing::Closing(Services& services, ui::shell::MainWindow& main, ui::shell::WindowState& state)
    : m_services(services)
    , m_main(main)
    , m_state(state) {
    auto* askAgain =
        main.actions().add({.id = u"local.ask"_s,
                            .text = tr("Ask before stopping a cluster"),
                            .menu = u"main"_s,
                            .explanation = tr("When the window closes while programs are using a local cluster"),
                            .run = [&state] { state.setValue(kClosingGroup, kRunningClusters, {}); },
                            .group = 2},
                           &main);
    const auto refresh = [askAgain, &state] {
        askAgain->setRefusal(choiceForClusters(state).isEmpty() ? tr("Samsa already asks") : QString());
    };
    connect(askAgain, &QAction::triggered, this, refresh);
    refresh();
}

QList<session::ClusterSession*> Closing::watched(const QStringList& stopping) const {
    auto sessions = m_services.sessions();
    sessions.removeIf([&](const session::ClusterSession* each) {
        return each->state() == session::SessionState::Idle || m_services.alerts(each->key())->rules().isEmpty() ||
               stopping.contains(Services::localName(each->key()));
    });
    return sessions;
}

QStringList Closing::obstacles(const QList<session::ClusterSession*>& sessions) const {
    QStringList sentences;
    for (const auto* each : sessions)
        if (const QString obstacle = m_services.alertObstacle(each->key()); !obstacle.isEmpty())
            sentences.append(obstacle);
    return sentences;
}

bool Closing::mayClose() {
    if (m_question)
        return false;
    const QString choice = choiceForClusters(m_state);
    CloseQuestion question;
    QStringList used;
    QStringList stopping;
    for (const auto& name : m_services.local.stopWithUs()) {
        const auto cluster = m_services.local.cluster(name);
        const auto programs = cluster && choice != u"stop" ? cluster->connectedPrograms() : QStringList();
        (programs.isEmpty() ? stopping : used).append(name);
        question.programs += programs;
    }
    question.programs.removeDuplicates();
    if (choice != u"keep")
        question.used = used;

    const auto sessions = watched(stopping);
    const auto watches = ui::shell::keepsWatching(m_main);
    if (watches.value_or(true))
        question.obstacles = obstacles(sessions);
    if (!watches || !question.obstacles.isEmpty())
        for (const auto* each : sessions)
            question.watched.append(each->name());

    if (!question.used.isEmpty() || !question.watched.isEmpty())
        ask(question, used);
    else if (!used.isEmpty())
        close(used, watches.value_or(false));
    else
        m_keepsWatching = watches.value_or(false) && !sessions.isEmpty();
    return used.isEmpty() && question.watched.isEmpty();
}

void Closing::ask(const CloseQuestion& question, const QStringList& used) {
    auto* dialog = new ui::localcluster::CloseDialog(question, &m_main);
    m_question = dialog;
    connect(dialog, &ui::localcluster::CloseDialog::chosen, this, [this, used](const CloseAnswer& answer) {
        if (answer.isRemembered && answer.keepsRunning)
            m_state.setValue(kClosingGroup, kRunningClusters, *answer.keepsRunning ? u"keep"_s : u"stop"_s);
        if (answer.isRemembered && answer.keepsWatching)
            ui::shell::setKeepsWatching(m_main, *answer.keepsWatching);
        close(answer.keepsRunning.value_or(true) ? used : QStringList(),
              answer.keepsWatching.value_or(ui::shell::keepsWatching(m_main).value_or(false)));
    });
    dialog->open();
}

void Closing::close(const QStringList& kept, bool watches) {
    auto stopping = m_services.local.stopWithUs();
    stopping.removeIf([&kept](const QString& name) { return kept.contains(name); });
    const auto finish = [this, watches, stopping] {
        m_keepsWatching = watches && !watched(stopping).isEmpty();
        m_main.closeNow();
    };
    if (kept.isEmpty())
        finish();
    const auto left = std::make_shared<qsizetype>(kept.size());
    for (const auto& name : kept)
        m_services.local.keepRunning(name, [self = QPointer(this), name, left, finish](const auto& problem) {
            if (self && problem)
                self->m_main.notify({tr("%1 cannot be kept running: %2").arg(name, *problem), ui::theme::Tone::Bad});
            else if (self && --*left == 0)
                finish();
        });
}

} // namespace app::desktop
