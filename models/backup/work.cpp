#include "models/backup/work.h"

#include "embedded-broker/platform/files.h"
#include "models/backup/place.h"
#include "models/backup/text.h"
#include "models/base/format.h"

#include <QDateTime>
#include <future>

namespace models::backup {

void Stopper::stop() {
    const std::scoped_lock lock(m_mutex);
    m_stopped = true;
    m_flag.raise();
    m_changed.notify_all();
    if (m_interrupt)
        m_interrupt();
}

Result<void> Stopper::check() const {
    if (m_stopped)
        return fail(ErrorCode::Cancelled, {}, Text::tr("it was stopped; run it again to continue"));
    return {};
}

Result<void> Stopper::wait(std::chrono::milliseconds time) {
    std::unique_lock lock(m_mutex);
    m_changed.wait_for(lock, time, [this] { return m_stopped.load(); });
    return check();
}

void Stopper::onStop(std::function<void()> interrupt) {
    const std::scoped_lock lock(m_mutex);
    m_interrupt = std::move(interrupt);
}

Activity::Activity(const QString& clusterKey, const QString& place, store::BackupNote::Activity activity)
    : m_note(store::readBackupNote(clusterKey, place)) {
    m_note.activity = activity;
    advance(0);
}

void Activity::advance(qint64 work) {
    m_done += work;
    const std::scoped_lock lock(m_mutex);
    if (m_sinceWritten.isValid() && !m_sinceWritten.hasExpired(1000))
        return;
    m_sinceWritten.start();
    m_note.share = m_total > 0 ? std::min(1.0, static_cast<double>(m_done) / static_cast<double>(m_total)) : 0;
    m_note.activeMs = QDateTime::currentMSecsSinceEpoch();
    store::writeBackupNote(m_note);
}

void Activity::finish(const std::function<void(store::BackupNote&)>& edit) {
    const std::scoped_lock lock(m_mutex);
    m_note.activity = store::BackupNote::Activity::None;
    edit(m_note);
    store::writeBackupNote(m_note);
}

Result<void> inParallel(qsizetype count, int threads, const std::function<Result<void>(qsizetype, int)>& step) {
    std::atomic<qsizetype> next = 0;
    std::mutex mutex;
    Result<void> outcome;
    const auto work = [&](int thread) {
        for (qsizetype i = next++; i < count; i = next++)
            if (const auto done = step(i, thread); !done) {
                next = count;
                const std::scoped_lock lock(mutex);
                outcome = outcome ? done : outcome;
            }
    };
    std::vector<std::future<void>> workers;
    for (int thread = 1; thread < std::min<qsizetype>(threads, count); ++thread)
        workers.push_back(std::async(std::launch::async, work, thread));
    work(0);
    for (auto& worker : workers)
        worker.get();
    return outcome;
}

Result<platform::Descriptor> lockFor(const QString& name, const QString& key) {
    const std::string folder = store::backupStateDirectory().toStdString();
    platform::makeDirectories(folder);
    auto file = platform::openFile(folder + '/' + sha256Of(key.toUtf8()).first(16).toStdString() + ".lock",
                                   platform::Open::Create);
    if (!file)
        return fail(ErrorCode::Storage, {}, Text::tr("%1 cannot be written").arg(store::backupStateDirectory()));
    if (!platform::lock(file.get(), platform::Lock::Exclusive, false))
        return std::unexpected(
            Error{ErrorCode::Busy, {}, Text::tr("another process is working on %1").arg(name), 0, true});
    return file;
}

QString spaceSentence(qint64 bytes, qint64 freeBytes) {
    const QString size =
        bytes < 0 ? Text::tr("Its size is unknown.") : Text::tr("It takes about %1.").arg(format::bytes(bytes));
    return freeBytes < 0 ? size : QString(size + u' ' + Text::tr("Free space: %1.").arg(format::bytes(freeBytes)));
}

QString messageCount(qint64 count) {
    return Text::tr("%1 message(s)", nullptr, static_cast<int>(std::min<qint64>(count, 1'000'000'000)))
        .arg(format::count(count));
}

} // namespace models::backup
