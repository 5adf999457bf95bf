#pragma once
// What is changed in each message on its way. Places are those of conditions: value.amount, headers.source, key.
//
//     value.amount=12.5      value.state=PAID      value.lines[*].sku="a 1"      headers.source=web      timestamp=now
//
// Keys and values are changed in their decoded form, whatever wrote them (models/serdes/editable.h).

#include "models/client/client_config.h"
#include "models/client/kafka_types.h"
#include "models/messages/message_export.h"
#include "models/serdes/decoder.h"

#include <QJsonObject>
#include <expected>
#include <memory>

namespace models::masking {
class Masker;
}

namespace models::replay {

struct Edit {
    enum class Kind { Set, Remove, Replace, Compute } kind = Kind::Set;
    QString place;
    QString text; ///< what it is set to, as it was typed; the text that is looked for; or an SQL expression
    QString with; ///< of Replace: what stands there then
    bool operator==(const Edit&) const = default;
};

struct Edits {
    QList<Edit> list;
    bool toOriginal =
        false; ///< each back to the topic and partition where it failed, without the headers of the failure
    serdes::Choice key, value; ///< how they are read
    QString registry;          ///< where the connection names none; never with a password
    QString withheld = {}; ///< If it is not empty, `list` was left out, and this is the digest() of the whole edits.
    [[nodiscard]] bool isEmpty() const { return list.isEmpty() && !toOriginal && withheld.isEmpty(); }
    /// Identifies the edits without revealing their values. withoutValues() does not change it.
    [[nodiscard]] QString digest() const;
    /// What is stored where content may not be. Such edits cannot be applied, only recognized.
    [[nodiscard]] Edits withoutValues() const;
    /// Stable: it is stored, and part of what tells one replay from another.
    [[nodiscard]] QByteArray toJson() const;
    static std::shared_ptr<const Edits> fromJson(const QByteArray& json); ///< null: there are none
    bool operator==(const Edits&) const = default;
};

/// "value.amount=12.5". An error is a sentence.
Result<Edit> parseSet(const QString& text, Edit::Kind kind = Edit::Kind::Set);
/// Whether there is such a place, and whether it can be changed so.
Result<void> check(const Edit& edit);
/// "value.amount = 12.5", "without headers.source"; for people.
QString toText(const Edit& edit);

/// Makes messages as they will be sent. One thread.
class Editor {
public:
    /// `source`: whose schema registry is asked. `topic`: where the messages are read, which selects the schema
    /// context. `hidden` masks what the user may not see of the messages, so that no expression uses it.
    static Result<std::unique_ptr<Editor>> open(const Edits& edits, const client::ClientConfig& source,
                                                const QString& topic = {},
                                                std::shared_ptr<masking::Masker> hidden = {});
    ~Editor();
    Editor(const Editor&) = delete;
    Editor& operator=(const Editor&) = delete;

    struct EditedRecord {
        client::Record record;
        QString topic;      ///< empty = the replay's
        int partition = -1; ///< of that topic
    };
    /// An error is a sentence that names the field.
    std::expected<EditedRecord, QString> edit(const client::Record& record);

    /// What came of an edit so far.
    struct Use {
        qint64 hits = 0;    ///< messages that had the place
        qint64 added = 0;   ///< messages that did not, and have it now
        qint64 retyped = 0; ///< Messages in which the place now has another type, such as text instead of a number.
        qint64 nulls = 0;   ///< Messages for which the expression gave NULL, which changes nothing.
    };
    [[nodiscard]] const QList<Use>& uses() const;
    /// Sentences about edits so far that could not be checked against their JSON Schema: each reason once, a few at
    /// most.
    [[nodiscard]] const QStringList& unchecked() const;
    [[nodiscard]] const Edits& edits() const;
    [[nodiscard]] messages::Decoders decoders() const;

private:
    struct Private;
    explicit Editor(std::unique_ptr<Private> state);
    std::unique_ptr<Private> m_private;
};

} // namespace models::replay
