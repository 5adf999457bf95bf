#include "models/compose/preview.h"

#include "models/compose/composer.h"

using namespace Qt::StringLiterals;

namespace models::compose {
namespace {

using serdes::JsonValue;

constexpr qsizetype kPreviewColumnsMax = 40;

struct PreviewField {
    QString path;
    PreviewCell cell;
};

/// Collects the plain values that a placeholder made, and the one that is wrong, in the order of the text.
class FieldCollector {
public:
    FieldCollector(const MessageTemplate& text, const std::optional<Composer::Fault>& failed) {
        for (const auto& hole : text.holes())
            m_holes.insert(hole.node);
        if (failed && !failed->ofKey) {
            m_wrong = &text.tree();
            for (const auto& step : failed->fault.location)
                m_wrong = m_wrong != nullptr ? m_wrong->child(step) : nullptr;
        }
        if (text.tree().isGroup())
            visit(text.tree(), {}, false);
    }
    QList<PreviewField> fields;

private:
    void visit(const JsonValue& value, const QString& path, bool varies) {
        varies = varies || m_holes.contains(&value);
        if (fields.size() >= kPreviewColumnsMax)
            return;
        if (!value.isGroup() && (varies || &value == m_wrong)) {
            std::string text = value.text;
            if (value.kind == JsonValue::Kind::Null || value.kind == JsonValue::Kind::Bool)
                serdes::appendJson(text, value);
            fields.append({serdes::safeText(path),
                           {serdes::preview(QByteArray::fromStdString(text), serdes::Format::Text),
                            value.kind == JsonValue::Kind::Number, &value == m_wrong}});
        }
        for (std::size_t i = 0; i < value.children.size(); ++i) {
            const QString name = QString::fromStdString(value.children[i].name);
            visit(value.children[i],
                  value.kind == JsonValue::Kind::Array ? u"%1[%2]"_s.arg(path, QString::number(i))
                  : path.isEmpty()                     ? name
                                                       : u"%1.%2"_s.arg(path, name),
                  varies);
        }
    }
    QSet<const JsonValue*> m_holes;
    const JsonValue* m_wrong = nullptr;
};

} // namespace

Preview previewDraft(const Draft& draft, const Destination& destination, int rowsMax) {
    Preview preview;
    Composer composer(draft, destination);
    for (qint64 number = 0; composer.problems().isEmpty() && number < std::min<qint64>(rowsMax, draft.count);
         ++number) {
        client::Record record;
        const auto failed = composer.compose(number, record);
        const bool followsKey = !failed && record.key && !record.value && destination.profile.mayBeCompacted();
        if (record.partition < 0 && !(failed && failed->ofKey) && !followsKey)
            record.partition =
                destination.partitionerFor(draft).partitionOf(record.key, destination.profile.partitionCount);
        PreviewRow row{number + 1, {composer.shown(true), false, failed && failed->ofKey}, record.partition};
        if (failed)
            row.problem = serdes::safeText(failed->fault.text);
        else
            row.record = record;
        const auto* text = composer.textOf(false);
        auto fields = text != nullptr ? FieldCollector(*text, failed).fields : QList<PreviewField>();
        if (fields.isEmpty())
            fields.append({u"value"_s, {composer.shown(false), false, failed && !failed->ofKey}});
        for (const auto& [name, value] : composer.varyingHeaders())
            fields.append({u"headers."_s + name, {value}});
        for (const auto& field : std::as_const(fields)) {
            if (!preview.columns.contains(field.path) &&
                preview.columns.size() < kPreviewColumnsMax + draft.headers.size())
                preview.columns.append(field.path);
            row.cells.resize(preview.columns.size());
            if (const qsizetype column = preview.columns.indexOf(field.path); column >= 0)
                row.cells[column] = field.cell;
        }
        preview.rows.append(row);
    }
    for (auto& row : preview.rows)
        row.cells.resize(preview.columns.size());
    return preview;
}

} // namespace models::compose
