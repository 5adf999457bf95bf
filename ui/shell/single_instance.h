#pragma once
// One window process per profile: a second start hands its place over to the first and ends. Lock and socket lie in the
// profile's own directory, and only a process of the same user is spoken to.

#include "embedded-broker/platform/socket.h"
#include "ui/shell/activation_token.h"

#include <QObject>

class QLocalServer;

namespace ui::shell {

class SingleInstance : public QObject {
    Q_OBJECT
public:
    /// `profile` is the state directory, which exists: another SAMSA_HOME is another program.
    explicit SingleInstance(const QString& profile, QObject* parent = nullptr);
    ~SingleInstance() override;
    SingleInstance(const SingleInstance&) = delete;
    SingleInstance& operator=(const SingleInstance&) = delete;

    /// True when another process has this profile and took `text` (a Location, may be empty). One that hangs is waited
    /// for some seconds; then this is a program of its own, which nobody hands over to.
    bool handOver(const QString& text, const QByteArray& activationToken = qgetenv(kActivationTokenVariable));
    /// Becomes the one that others hand over to.
    void listen();
    /// Nobody is handed over to any more.
    void close();

signals:
    void received(const QString& text);

private:
    bool isFirst(); ///< it holds the profile's lock
    [[nodiscard]] QString socketPath() const;

    platform::ShortPath m_directory;
    platform::Descriptor m_lock;
    QLocalServer* m_server = nullptr;
};

} // namespace ui::shell
