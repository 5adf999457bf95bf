#include "ui/shell/single_instance.h"

#include "embedded-broker/platform/desktop.h"
#include "embedded-broker/platform/files.h"

#include <QElapsedTimer>
#include <QFile>
#include <QLocalServer>
#include <QLocalSocket>
#include <QThread>

namespace ui::shell {

namespace {

constexpr int kLinkBytesMax = 8192;
constexpr int kWaitTimeoutMs = 3000; ///< a window that has just begun answers when it is there
constexpr int kBetweenMs = 20;

bool isOurs(const QLocalSocket& socket) {
    // On Windows it is a named pipe, which UserAccessOption closes to other users.
    return platform::isWindows() || platform::isTrustedPeer(static_cast<int>(socket.socketDescriptor()));
}

} // namespace

SingleInstance::SingleInstance(const QString& profile, QObject* parent)
    : QObject(parent)
    , m_directory(QFile::encodeName(profile).toStdString()) {}

SingleInstance::~SingleInstance() {
    close();
}

QString SingleInstance::socketPath() const {
    if (platform::isWindows()) { // A pipe's name is short, and must not depend on how the folder was spelled.
        const auto folder = platform::factsOf(m_directory.text()).value_or(platform::FileFacts());
        return QStringLiteral("samsa-window-%1-%2").arg(folder.device).arg(folder.id);
    }
    return QFile::decodeName((m_directory.text() + "/window.sock").c_str());
}

bool SingleInstance::isFirst() {
    if (m_lock || m_directory.text().empty())
        return static_cast<bool>(m_lock);
    m_lock =
        platform::openFile(m_directory.text() + "/window.lock", platform::Open::Create, platform::Links::DoNotFollow);
    if (m_lock && !platform::lock(m_lock.get(), platform::Lock::Exclusive, false))
        m_lock.reset();
    return static_cast<bool>(m_lock);
}

bool SingleInstance::handOver(const QString& text, const QByteArray& activationToken) {
    QElapsedTimer since;
    since.start();
    QLocalSocket socket;
    while (!isFirst() && since.elapsed() < kWaitTimeoutMs) {
        socket.connectToServer(socketPath());
        if (!socket.waitForConnected(kWaitTimeoutMs)) {
            QThread::msleep(kBetweenMs); // it has the lock and will listen in a moment, or it is just ending
            continue;
        }
        if (!isOurs(socket))
            return false;
        platform::allowOthersInFront();
        socket.write(text.toUtf8() + '\t' + activationToken.simplified() + '\n');
        // Only an answer counts: a process that hangs does not take the start of another away.
        return socket.waitForBytesWritten(kWaitTimeoutMs) && socket.waitForReadyRead(kWaitTimeoutMs) &&
               socket.readAll().startsWith("ok");
    }
    return false;
}

void SingleInstance::listen() {
    if (!isFirst())
        return; // another one hangs; its name stays its own
    m_server = new QLocalServer(this);
    m_server->setSocketOptions(QLocalServer::UserAccessOption);
    connect(m_server, &QLocalServer::newConnection, this, [this] {
        while (QLocalSocket* socket = m_server->nextPendingConnection()) {
            connect(socket, &QLocalSocket::disconnected, socket, &QObject::deleteLater);
            if (!isOurs(*socket)) {
                socket->abort();
                continue;
            }
            const auto read = [this, socket] {
                if (!socket->canReadLine()) {
                    if (socket->bytesAvailable() > kLinkBytesMax)
                        socket->abort();
                    return;
                }
                const QByteArrayList parts = socket->readLine(kLinkBytesMax).split('\t');
                socket->write("ok\n");
                socket->flush();
                useActivationToken(parts.value(1).trimmed());
                emit received(QString::fromUtf8(parts.first()).trimmed());
            };
            connect(socket, &QLocalSocket::readyRead, this, read);
            read(); // what came before anybody listened
        }
    });
    QLocalServer::removeServer(socketPath()); // of a process that died: we have its lock
    m_server->listen(socketPath());
}

void SingleInstance::close() {
    if (m_server)
        m_server->close();
    m_lock.reset();
}

} // namespace ui::shell
