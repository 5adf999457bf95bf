#pragma once
// Inside models/network: one running kubectl, and what its error messages mean.

#include "models/network/child_process.h"

#include <QCoreApplication>
#include <QStringList>
#include <chrono>
#include <memory>

namespace models::network {

struct KubectlText {
    Q_DECLARE_TR_FUNCTIONS(Kubectl)
};

/// Use it on the thread that started it. Destroying it kills kubectl and its login plug-in.
class KubectlProcess {
public:
    static Result<std::unique_ptr<KubectlProcess>> start(const QString& context, const QStringList& arguments);
    explicit KubectlProcess(ChildProcess child);
    ~KubectlProcess();
    KubectlProcess(const KubectlProcess&) = delete;
    KubectlProcess& operator=(const KubectlProcess&) = delete;

    /// Waits until kubectl prints or ends, `cancelFd` is readable or the time is over, and reads what was printed.
    void wait(int milliseconds, int cancelFd = -1);
    [[nodiscard]] platform::Pid pid() const { return m_child.pid; }
    [[nodiscard]] bool hasEnded() const { return m_hasEnded; }
    [[nodiscard]] bool hasSucceeded() const;
    /// What it wrote to standard error, or else how it ended.
    [[nodiscard]] QString lastWords() const;
    /// A new descriptor that is readable once it has ended.
    [[nodiscard]] Descriptor endSignal() const;

    QByteArray output; ///< The caller may take bytes out of both.
    QByteArray words;  ///< Only the end is kept.

private:
    ChildProcess m_child;
    bool m_hasEnded = false;
    platform::Ending m_status;
};

/// "kubectl (context prod)"
QString kubectlName(const QString& context);
/// A command for the user to run, such as "kubectl --context prod --namespace kafka get pods".
QString kubectlCommand(const QString& context, const QString& nameSpace, const QString& arguments);
/// Translates what a kubectl that failed wrote to standard error into an error that says what to do.
Error kubectlError(const QString& context, const QString& words);
/// The error for a kubectl that is still silent at the deadline.
Error kubectlTimeout(const QString& context, const QString& words);
/// `advice`, followed by the part of `words` that is worth reading.
QString withKubectlWords(const QString& advice, const QString& words);

} // namespace models::network
