#pragma once
// Turns SIGINT, SIGTERM and SIGHUP into a Qt signal, so that a program with an event loop can end in good order. The
// second signal ends the program at once. A program has one such object, on its main thread.

#include <QObject>

class QSocketNotifier;

namespace app::common {

class QuitSignals : public QObject {
    Q_OBJECT
public:
    /// A signal that is ignored, as under nohup, stays ignored. Child processes do not inherit the handlers.
    explicit QuitSignals(QObject* parent = nullptr);
    ~QuitSignals() override;
    QuitSignals(const QuitSignals&) = delete;
    QuitSignals& operator=(const QuitSignals&) = delete;

signals:
    void asked();

private:
    QSocketNotifier* m_notifier = nullptr;
};

} // namespace app::common
