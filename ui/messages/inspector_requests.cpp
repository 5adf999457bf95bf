// What the inspector does with a field on every page: copy it, count by it, trace it, or write a condition for it.
#include "models/search/condition_for.h"
#include "models/serdes/wrapped_fields.h"
#include "ui/messages/field_tree.h"
#include "ui/messages/inspector.h"
#include "ui/shell/page.h"

namespace ui::messages {

using namespace Qt::StringLiterals;

void Inspector::withRecord(const MakeText& make, const std::function<void(const QString&)>& use) {
    if (!m_record || m_decoding == nullptr)
        return;
    const bool isPlain = m_decoding->isPlain(*m_record, true) && m_decoding->isPlain(*m_record, false);
    const models::messages::ExportedTopic topic{m_decoding->topic(),
                                                {m_decoding->decoder(true), m_decoding->decoder(false)}};
    m_onRecord.run<QString>(
        this, isPlain ? m_record->sizeBytes() : Latest::kAtOnceMax + 1,
        [make, record = *m_record, topic] { return make(record, topic); }, use);
}

void Inspector::serveFields(shell::PageContext& context, const QString& cluster) {
    connect(m_items, &FieldTree::countRequested, this, [this, &context, cluster](const QStringList& place) {
        QString field = place.first();
        QStringList steps = place.sliced(1);
        if (steps.size() > 1 && models::serdes::isEventData(steps.first().toStdString()))
            steps.first() = u"data"_s;
        for (const auto& name : std::as_const(steps))
            field += place.first() != u"headers" && name == QString::number(name.toUInt())
                         ? u"[*]"_s
                         : models::search::memberStep(name);
        context.go({cluster, u"profile"_s, m_decoding->topic(), {{u"field"_s, field}}});
    });
    connect(m_items, &FieldTree::copied, this, [&context] { context.notify({tr("Copied the value")}); });
    connect(m_items, &FieldTree::decodedCopyRequested, this, [this, &context](const QStringList& place) {
        using models::messages::Column;
        const Column column{
            place == QStringList{u"headers"_s} ? Column::Kind::Headers : Column::Kind::Field, {}, place};
        withRecord(
            [column](const auto& record, const auto& topic) {
                return models::serdes::safeText(models::messages::RecordCells(record, topic).at(column).text, true);
            },
            [&context](const QString& text) { context.copy(text, tr("the value")); });
    });
}

void Inspector::withConditionFor(const QStringList& place, shell::PageContext& context,
                                 const std::function<void(const QString&)>& use) {
    withRecord([place](const auto& record,
                       const auto& topic) { return models::search::conditionForField(record, topic, place); },
               [&context, use](const QString& condition) {
                   if (!condition.isEmpty())
                       return use(condition);
                   context.notify({tr("A condition cannot compare this value, because it is binary or too long."),
                                   theme::Tone::Warn});
               });
}

void Inspector::trace(const QStringList& place, shell::PageContext& context, const QString& cluster) {
    using models::messages::Cell;
    withRecord(
        [place](const auto& record, const auto& topic) {
            const Cell cell =
                models::messages::RecordCells(record, topic).at({models::messages::Column::Kind::Field, {}, place});
            return cell.kind == Cell::Kind::Text || cell.kind == Cell::Kind::Number ? cell.text : QString();
        },
        [&context, cluster](const QString& id) {
            if (id.isEmpty())
                return context.notify({tr("Only strings and numbers can be traced."), theme::Tone::Warn});
            context.goInNewTab({cluster, u"trace"_s, {}, {{u"text"_s, id}, {u"do"_s, u"run"_s}}});
        });
}

} // namespace ui::messages
