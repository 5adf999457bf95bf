#include "models/serdes/decoder_program.h"

#include "models/base/file_writer.h"
#include "models/base/leash.h"
#include "models/serdes/decode.h"
#include "models/serdes/text.h"
#include "models/store/state_paths.h"

#include <QCoreApplication>
#include <QDeadlineTimer>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QProcess>
#include <QScopeGuard>
#include <QSemaphore>
#include <QStandardPaths>
#include <QThread>
#include <QThreadPool>
#include <mutex>

namespace models::serdes {
namespace {

using namespace Qt::StringLiterals;

constexpr qsizetype kAnswerBytesMax = kUnpackedMax / 3 * 4 + 1024;
constexpr qsizetype kComplaintBytesMax = 300;
constexpr int kProgramFailuresMax = 3;
constexpr std::chrono::seconds kProgramPause{30};
constexpr int kProgramExitMs = 500;

QString approvedProgramsPath() {
    return store::stateDirectory() + u"/decoder-programs"_s;
}

QByteArray approvalLine(const QStringList& program) {
    return QJsonDocument(QJsonArray::fromStringList(program)).toJson(QJsonDocument::Compact);
}

QByteArray approvals() {
    QFile file(approvedProgramsPath());
    return file.open(QIODevice::ReadOnly | QIODevice::Text) ? file.readAll() : QByteArray();
}

bool isApproved(const QStringList& program) {
    return approvals().split('\n').contains(approvalLine(program));
}

/// The program's own words get a line of their own, which Unread leaves out.
QString withWords(const QString& sentence, const QString& words) {
    return words.isEmpty() ? sentence : QString(sentence + u'\n' + words);
}

QJsonValue base64Of(std::string_view bytes) {
    return bytes.data() == nullptr ? QJsonValue() : QString::fromLatin1(asByteArray(bytes).toBase64());
}

} // namespace

Result<QStringList> approveProgram(const QString& command) {
    QStringList program = QProcess::splitCommand(command);
    const QFileInfo named(program.value(0));
    const QString path = QStandardPaths::findExecutable(
        named.fileName() == named.filePath() ? named.filePath() : named.absoluteFilePath());
    if (program.isEmpty() || path.isEmpty())
        return fail(ErrorCode::Invalid, command,
                    DecoderText::tr("there is no such program. Give its path, and make sure that it is executable"));
    // The same command has to work later from another folder.
    for (auto& word : program)
        if (const QFileInfo file(word); file.isFile())
            word = file.absoluteFilePath();
    program.first() = path;
    if (!isApproved(program))
        TRY(writeFile(approvedProgramsPath(), approvalLine(program).append('\n').append(approvals())));
    return program;
}

QString commandText(const QStringList& program) {
    QStringList words;
    for (QString word : program) {
        word.replace(u'"', uR"(""")"_s);
        words << (std::ranges::any_of(word, [](QChar c) { return c.isSpace(); }) ? QString(u'"' + word + u'"') : word);
    }
    return words.join(u' ');
}

/// A QProcess belongs to one thread, so this thread owns it and the others hand their lines over.
class DecoderProgram::Child final : public QThread {
public:
    Child(QStringList program, std::chrono::milliseconds patience)
        : m_program(std::move(program))
        , m_name(QFileInfo(m_program.size() > 1 && QFileInfo(m_program[1]).isAbsolute() ? m_program[1] : m_program[0])
                     .fileName())
        , m_patience(patience) {
        if (qApp != nullptr)
            connect(qApp, &QCoreApplication::aboutToQuit, this, [this] { m_isQuitting = true; }, Qt::DirectConnection);
    }
    ~Child() override {
        m_request = {};
        m_asked.release();
        wait();
    }
    Child(const Child&) = delete;
    Child& operator=(const Child&) = delete;

    [[nodiscard]] const QString& name() const { return m_name; }

    std::expected<QJsonObject, QString> exchange(const QJsonObject& request) {
        // While this thread waits, the pool needs another one: Qt itself waits for the pool when it converts an image.
        auto* pool = QThreadPool::globalInstance();
        const bool isOfPool = pool != nullptr && pool->contains(QThread::currentThread());
        if (isOfPool)
            pool->releaseThread();
        const auto rejoin = qScopeGuard([&] { isOfPool ? pool->reserveThread() : void(); });
        const std::lock_guard lock(m_turn);
        // Otherwise a program that hangs would cost its whole patience for each of a million messages.
        if (!m_pause.hasExpired())
            return m_answer;
        start();
        m_request = request;
        m_asked.release();
        m_answered.acquire();
        m_failuresInARow = m_answer ? 0 : m_failuresInARow + 1;
        if (m_failuresInARow >= kProgramFailuresMax)
            m_pause.setRemainingTime(kProgramPause);
        return m_answer;
    }

private:
    void run() override {
        QProcess process;
        // Its own group holds what a script starts, and it ends with this program, however that ends.
        keepOnLeash(process, true);
        const auto end = [&process](int patienceMs) {
            const auto group = static_cast<platform::Pid>(process.processId());
            process.closeWriteChannel();
            if (group > 0 && !process.waitForFinished(patienceMs))
                platform::signalGroup(group, platform::Signal::Kill);
            process.close();
        };
        for (m_asked.acquire(); !m_request.isEmpty(); m_asked.acquire()) {
            m_answer = talk(process);
            if (!m_answer)
                end(0);
            m_answered.release();
        }
        end(kProgramExitMs);
    }

    std::expected<QJsonObject, QString> talk(QProcess& process) {
        if (process.state() == QProcess::NotRunning) {
            if (!isApproved(m_program))
                return std::unexpected(DecoderText::tr("The program %1 was not chosen on this computer, so Samsa does "
                                                       "not run it. Choose it as the topic's decoder if you trust it.")
                                           .arg(safeText(commandText(m_program))));
            process.start(m_program.first(), m_program.sliced(1));
            if (!process.waitForStarted())
                return std::unexpected(
                    DecoderText::tr("The program %1 did not start: %2").arg(m_name, process.errorString()));
        }
        process.write(QJsonDocument(m_request).toJson(QJsonDocument::Compact) + '\n');
        QByteArray answer, complaint;
        const QDeadlineTimer deadline(m_patience);
        constexpr int kSliceMs = 50; // Standard error is drained in between.
        while (!answer.endsWith('\n') && answer.size() <= kAnswerBytesMax) {
            const bool hasEnded = process.state() == QProcess::NotRunning;
            process.waitForReadyRead(kSliceMs);
            const QByteArray more = process.readAllStandardOutput();
            answer += more;
            complaint = (complaint + process.readAllStandardError()).right(kComplaintBytesMax);
            if (hasEnded && more.isEmpty())
                return std::unexpected(withWords(DecoderText::tr("The program %1 ended without an answer.").arg(m_name),
                                                 safeText(complaint.trimmed().split('\n').last())));
            if ((deadline.hasExpired() || m_isQuitting) && !answer.endsWith('\n')) {
                m_pause.setRemainingTime(kProgramPause);
                return std::unexpected(
                    DecoderText::tr("The program %1 did not answer in time. It must flush its output after each line.")
                        .arg(m_name));
            }
        }
        if (answer.size() > kAnswerBytesMax)
            return std::unexpected(
                DecoderText::tr("The program %1 answered with more than %2 MB.").arg(m_name).arg(kUnpackedMax >> 20));
        QJsonObject object = QJsonDocument::fromJson(answer).object();
        // Without the number, one line too many would give each later message the content of another.
        if (object[u"id"] != m_request[u"id"] || (!object[u"data"].isString() && !object[u"error"].isString()))
            return std::unexpected(DecoderText::tr("The program %1 must answer with one line of JSON that has the same "
                                                   "\"id\", and \"data\" or \"error\".")
                                       .arg(m_name));
        return object;
    }

    const QStringList m_program;
    const QString m_name;
    const std::chrono::milliseconds m_patience;
    std::mutex m_turn;
    QSemaphore m_asked, m_answered; ///< They pass the members below between the asking thread and this one.
    QJsonObject m_request;          ///< An empty one ends the thread.
    std::expected<QJsonObject, QString> m_answer;
    QDeadlineTimer m_pause{0}; ///< Until then, the last failure is the answer.
    std::atomic<bool> m_isQuitting{false};
    int m_failuresInARow = 0;
};

DecoderProgram::DecoderProgram(QStringList program, std::chrono::milliseconds patience)
    : m_child(std::make_unique<Child>(std::move(program), patience)) {}

DecoderProgram::~DecoderProgram() = default;

std::expected<std::string, QString> DecoderProgram::ask(QJsonObject request, const char* operation,
                                                        std::string_view data) {
    request.insert(u"op", QLatin1String(operation));
    request.insert(u"data", base64Of(data));
    request.insert(u"id", ++m_requests);
    const QJsonObject answer = TRY(m_child->exchange(request));
    if (answer[u"error"].isString())
        return std::unexpected(withWords(DecoderText::tr("The program %1 reports an error.").arg(m_child->name()),
                                         safeText(answer[u"error"].toString().left(kComplaintBytesMax))));
    const auto bytes =
        QByteArray::fromBase64Encoding(answer[u"data"].toString().toLatin1(), QByteArray::AbortOnBase64DecodingErrors);
    if (!bytes)
        return std::unexpected(
            DecoderText::tr("The program %1 must answer with \"data\" in base64.").arg(m_child->name()));
    return bytes.decoded.toStdString();
}

Unwrapped DecoderProgram::open(const Part& part, const QString& topic) {
    QJsonObject headers;
    for (const auto& [name, value] : part.headers)
        headers.insert(QString::fromUtf8(QByteArrayView(name)), base64Of(value));
    const QJsonObject request{
        {u"topic"_s, topic}, {u"part"_s, part.isKey ? u"key"_s : u"value"_s}, {u"headers"_s, headers}};
    auto bytes = ask(request, "decode", part.bytes);
    Unwrapped inner = bytes ? unwrap(*bytes) : Unwrapped{.problem = bytes.error()};
    if (bytes && inner.layers.empty())
        inner.bytes = std::move(*bytes);
    inner.layers.insert(inner.layers.begin(), Wrapping::Program);
    inner.encode = [self = shared_from_this(),
                    request](std::string_view changed) -> std::expected<std::string, QString> {
        // A program that cannot encode must not put a decrypted message into the topic.
        std::string encoded = TRY(self->ask(request, "encode", changed));
        if (self->ask(request, "decode", encoded) != changed)
            return std::unexpected(
                DecoderText::tr("The program %1 does not decode what it has encoded.").arg(self->m_child->name()));
        return encoded;
    };
    return inner;
}

} // namespace models::serdes
