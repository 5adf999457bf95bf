#pragma once
// The messages of a file, whatever wrote it (import_format.h). It is looked through once before anything is sent: all
// of it must be messages. It needs memory for a few megabytes of them, and for the digests of all lines. Workers only.

#include "models/formats/import_format.h"
#include "models/replay/input_digests.h"
#include "models/replay/replay_control.h"
#include "models/replay/source.h"
#include "models/sending/finding.h"
#include "models/sending/message_summary.h"

#include <QFuture>
#include <QList>
#include <QString>
#include <memory>
#include <utility>

namespace models::formats {
class ImportEncoder;
}

namespace models::replay {

/// What was seen of a file. A message's offset is the number of its line, from 1 on; where a message goes over several
/// lines, its own number.
struct FileFacts {
    formats::ImportFormat format;
    formats::ImportOptions options;
    formats::ImportTarget target;
    formats::ExportCounts exported;
    QList<client::Record> first; ///< at most kFirstMax
    qint64 lines = 0;            ///< number of the last line, or message
    qint64 messages = 0;
    qint64 bytes = 0;
    qint64 largestBytes = 0;
    qint64 oldestMs = -1;
    qint64 newestMs = -1;
    qint64 keyless = 0;
    qint64 tombstones = 0;
    qint64 placed = 0;          ///< that wish a partition
    int highestPartition = -1;
    QByteArray fingerprint;     ///< SHA-256 of all of it, hexadecimal
    InputDigests digests;
    qint64 sizeBytes = 0;
    qint64 modifiedMs = 0;
    qint64 metadataChangedMs = 0;               ///< Unlike modifiedMs, a program cannot set it back.
    bool isInEnglish = true;                    ///< It refers to the sentences among these facts.
    QList<std::pair<qint64, QString>> problems; ///< line, sentence; at most kProblemsMax
    qint64 problemCount = 0;
    QStringList caveats; ///< what the file leaves open, and how it is read; each becomes a warning of the plan
    QList<sending::Finding> findings; ///< About its end, and the schemas that its messages are encoded with.
    bool isMasked = false;            ///< Some of its messages say that they were exported with masks.
    /// Null unless messages are encoded. Sizes are then those of the encoded messages, but `first` stays readable.
    std::shared_ptr<const formats::ImportEncoder> encoder;
    QString valueEncoding, keyEncoding; ///< LoadedSchema::description(); empty for a part that is sent as it is
    qint64 alreadyEncoded = 0;          ///< messages that name a schema already, and so pass unchanged
    sending::MessageSummary summary;    ///< Of the messages as they are sent, so each has a timestamp.
    bool lacksConnectSecrets = false;
    QString deadLetterWarning; ///< It is set if the file has dead letters of the target topic.
    static constexpr int kProblemsMax = 10;
    static constexpr int kFirstMax = 5;
};

/// Storage: it cannot be read. Unsupported: it holds something else. Cancelled: `control` was stopped. A line that is
/// no message, or that does not fit the schema, is a problem among the facts. The `earlier` facts of the same path
/// are returned if nothing has changed since, so that two plans read a file only once.
Result<FileFacts> inspectFile(const QString& path, ReplayControl& control, const formats::ImportOptions& options = {},
                              const formats::ImportTarget& target = {}, const std::optional<FileFacts>& earlier = {});

/// The same on another thread, for the window.
QFuture<Result<FileFacts>> inspectFileAsync(const QString& path, const formats::ImportOptions& options,
                                            std::shared_ptr<ReplayControl> control,
                                            const formats::ImportTarget& target = {});

/// "kcat -J, 1,200 messages", translated.
QString describe(const FileFacts& facts);
/// "k-12: {"order":12}", short and in one line, for people.
QString describe(const client::Record& record);

class FileSource : public Source {
public:
    /// ChangedMeanwhile: it is not the file that the facts are of.
    static Result<std::unique_ptr<Source>> open(const QString& path, const FileFacts& facts);
    ~FileSource() override;
    Result<void> assign(const QList<Start>& starts) override;
    /// It fails with ChangedMeanwhile instead of returning a line that differs from the one that the plan has seen.
    Result<Batch> poll(int recordsMax, qint64 bytesMax, std::chrono::milliseconds timeout) override;
    [[nodiscard]] int placeOf(const client::Record& record) const override;

private:
    struct Private;
    explicit FileSource(std::unique_ptr<Private> d);
    std::unique_ptr<Private> d;
};

} // namespace models::replay
