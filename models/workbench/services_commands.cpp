// Lets the window see what commands and other windows have changed.

#include "models/deadletters/own_headers.h"
#include "models/workbench/services.h"

#include "models/base/future_then.h"
#include "models/base/task.h"
#include "models/changes/command_notes.h"
#include "models/workbench/user_profile.h"

#include <QFileSystemWatcher>
#include <QTimer>

namespace models::workbench {

void Services::followCommands() {
    // `samsa cluster` opens no database. It leaves notes in a file, which are moved into the audit log.
    const QString path = commandNotesPath();
    auto* watcher = new QFileSystemWatcher(this);
    const auto takeNotes = [this, path, watcher] {
        task::run(
            this, [path, open = database] { return changes::takeCommandNotes(*open, path).value_or(0); },
            [this, path, watcher](int taken) {
                if (watcher->files().isEmpty()) // The file exists now.
                    watcher->addPath(path);
                if (taken > 0)
                    emit audit->changed();
            });
    };
    connect(watcher, &QFileSystemWatcher::fileChanged, this, takeNotes);
    takeNotes();

    // Other commands write to samsa.db. SQLite's data_version changes when another process has committed; a watcher on
    // the file would fire before the commit can be read.
    const auto version = std::make_shared<std::optional<qint64>>();
    const auto poll = [this, version] {
        const auto read = database->run<qint64>(&store::Connection::dataVersion);
        task::then(read, this, [this, version](const Result<qint64>& now) {
            const bool changed = now && std::exchange(*version, *now).value_or(*now) != *now;
            if (changed || connections->loadError())
                connections->load();
            if (changed) {
                (void)deadletters::loadOwnHeaders(); // A command that has named some has also written to the log.
                emit audit->changed();
            }
        });
    };
    auto* timer = new QTimer(this);
    connect(timer, &QTimer::timeout, this, poll);
    timer->start(std::chrono::seconds(1));
    poll();
}

} // namespace models::workbench
