#pragma once
// An operation is declared once. The command line, its help and completion, the MCP server and the window's generic
// form are all generated from the declaration.

#include "models/operations/answer.h"
#include "models/operations/change.h"

#include <QMap>

namespace models::operations {

struct Parameter {
    enum class Type {
        Text,
        Integer,
        Flag,
        File,   ///< The command line takes a path, or "-". The operation gets the content.
        Secret, ///< The command line takes --NAME-file or asks on the terminal. MCP clients cannot pass one.
    };
    /// What shell completion offers.
    enum class Names { None, Topics, Groups, Subjects, Brokers, Connections, Connectors };
    /// What a form offers for a Text that is no name.
    enum class Chooser { None, Time, Duration, Folder, FileToRead, FileToWrite };

    QString name; ///< "partitions" is --partitions, or PARTITIONS if it is positional.
    Type type = Type::Text;
    QString help = {}; ///< A translated sentence.
    bool positional = false;
    bool required = false;
    bool repeated = false; ///< Only the last positional parameter can be repeated.
    QStringList choices = {};
    Names completion = Names::None;
    QString defaultValue = {};
    QString label = {}; ///< What a form calls it, translated: "Restore as".
    Chooser chooser = Chooser::None;
    QStringList choiceLabels = {}; ///< What a form calls each of `choices`, translated. Empty if they need no label.

    /// "--partitions", or "TOPIC" if it is positional.
    [[nodiscard]] QString spelling() const;
};

inline constexpr QLatin1String kEncodingParameter("encoding");
/// Operations that read people's data declare it, and Arguments::fileText() follows it.
Parameter encodingParameter();

/// The values given for an operation's parameters. After check(), they have the declared types.
class Arguments {
public:
    void add(const QString& name, const QString& value) { addBytes(name, value.toUtf8()); }
    void addBytes(const QString& name, const QByteArray& value) { m_values[name].append(value); }

    [[nodiscard]] bool has(const QString& name) const { return m_values.contains(name); }
    [[nodiscard]] QStringList names() const { return m_values.keys(); }
    [[nodiscard]] QByteArray bytes(const QString& name) const { return m_values.value(name).value(0); }
    [[nodiscard]] QString text(const QString& name) const { return QString::fromUtf8(bytes(name)); }
    [[nodiscard]] QStringList texts(const QString& name) const;
    /// The content of a File as text. Invalid if it is not text in its encoding; see decodeFile().
    [[nodiscard]] Result<QString> fileText(const QString& name) const;
    /// check() makes sure that an Integer fits an int. Larger numbers, such as offsets, are Text.
    [[nodiscard]] int integer(const QString& name, int otherwise = -1) const;
    [[nodiscard]] QList<int> integers(const QString& name) const;
    /// A flag that is set has the value "true".
    [[nodiscard]] bool flag(const QString& name) const { return bytes(name) == "true"; }

private:
    QMap<QString, QByteArrayList> m_values;
};

/// Reads and changes nothing. It blocks, and runs on a worker.
using Query = std::function<Result<Answer>(const Arguments&, Context&)>;
/// Turns arguments into a change. It may read the cluster, for example to expand a pattern.
using MakeChange = std::function<Result<Change>(const Arguments&, Context&)>;

struct Operation {
    QString id;               ///< "topic create": the noun and the verb of its command.
    QString title;            ///< "Create a topic", translated.
    QString description = {}; ///< Translated sentences for the help, beyond the title.
    QList<Parameter> parameters = {};
    Needs needs = {.kafka = true};
    /// The words after the ID, without the cluster. The help shows them, and tests/app runs the first example of every
    /// operation on the cluster that tests/app/operations/README.md describes.
    QList<QStringList> examples = {};
    Query query = {}; ///< Exactly one of `query` and `change` is set.
    MakeChange change = {};
    bool forAssistants = true; ///< Whether `samsa mcp` offers it.

    [[nodiscard]] QString noun() const { return id.section(u' ', 0, 0); }
    [[nodiscard]] QString verb() const { return id.section(u' ', 1); }
};

/// Returns the arguments with the defaults filled in. Invalid if one is unknown, missing or of the wrong type; the
/// error's `what` is then the parameter's spelling.
Result<Arguments> check(const Operation& operation, Arguments arguments);

/// All operations, and all kinds of change that can be read back from the audit log. It is filled once and then only
/// read, from any thread.
class Registry {
public:
    void add(Operation operation);
    /// Makes the stored kinds of T known. Every change that the pipeline applies must be declared like this, once.
    template <class T>
    void addChange() {
        addKinds(T::type().kinds,
                 [](const QJsonObject& json) -> Result<Change> { return Change(TRY(T::fromJson(json))); });
    }
    /// `read` is null for audit entries that no change writes, such as those of `samsa cluster`.
    void addKinds(const QList<StoredKind>& kinds, Result<Change> (*read)(const QJsonObject&) = nullptr);
    using ReadNested = Result<Change> (*)(const QJsonObject&, const Registry&);
    /// For a kind of change that contains other changes.
    void addNestingKind(const StoredKind& kind, ReadNested read);

    [[nodiscard]] const QList<Operation>& operations() const { return m_operations; }
    /// Returns null if there is no such operation.
    [[nodiscard]] const Operation* find(const QString& id) const;
    /// Corrupt if the kind is unknown.
    [[nodiscard]] Result<Change> changeFromJson(const QJsonObject& json) const;
    /// Returns the name itself if the kind is unknown.
    [[nodiscard]] QString titleOfKind(const QString& name) const;
    /// For operations that use the kinds of all features. It stays valid if the registry is moved, and it knows the
    /// kinds that are added later, but no operations.
    [[nodiscard]] Registry kindsOnly() const;

private:
    struct Kind {
        QString title;
        Result<Change> (*read)(const QJsonObject&) = nullptr;
        ReadNested readNested = nullptr;
    };
    QList<Operation> m_operations;
    std::shared_ptr<QHash<QString, Kind>> m_kinds = std::make_shared<QHash<QString, Kind>>();
};

} // namespace models::operations
