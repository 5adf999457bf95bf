#pragma once
// A program of the user's own that opens a private or encrypted format. docs/decoding.md has its protocol.

#include "models/base/error.h"
#include "models/serdes/framing.h"
#include "models/serdes/wrapping.h"

#include <QJsonObject>
#include <QStringList>
#include <atomic>
#include <chrono>
#include <memory>

namespace models::serdes {

/// Reads a command that the user has typed, makes its paths absolute, and remembers that it may run. No other command
/// is ever started, so a saved plan or another file from elsewhere cannot bring one along.
Result<QStringList> approveProgram(const QString& command);
/// The text that approveProgram() reads.
QString commandText(const QStringList& program);

/// It starts the program when it is first needed. Any thread; the requests take turns.
class DecoderProgram : public std::enable_shared_from_this<DecoderProgram> {
public:
    explicit DecoderProgram(QStringList program, std::chrono::milliseconds patience = std::chrono::seconds(10));
    ~DecoderProgram();
    DecoderProgram(const DecoderProgram&) = delete;
    DecoderProgram& operator=(const DecoderProgram&) = delete;

    /// What the program makes of the part, with any further layers removed. It needs a shared_ptr to this object.
    Unwrapped open(const Part& part, const QString& topic);

private:
    std::expected<std::string, QString> ask(QJsonObject request, const char* operation, std::string_view data);

    class Child;
    std::atomic<qint64> m_requests{0};
    std::unique_ptr<Child> m_child;
};

} // namespace models::serdes
