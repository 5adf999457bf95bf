// `samsa state changes`.
#include "models/base/moment.h"
#include "models/inventory/change_finder.h"
#include "models/inventory/change_words.h"
#include "models/inventory/text.h"
#include "models/operations/operation.h"
#include "models/operations/shell_text.h"

#include <QJsonArray>

namespace models::inventory {

using namespace Qt::StringLiterals;

namespace {

/// The cell has one line for each thing that was changed.
PlainCell itemsCell(const timeline::ClusterChange& change) {
    QStringList lines;
    QJsonArray json;
    for (const auto& item : change.items) {
        const QString what = whatOf(change.kind, item);
        const QString before = valueText(change.kind, item, item.before);
        const QString after = valueText(change.kind, item, item.after);
        lines.append(what);
        json.append(QJsonObject{{u"what"_s, what},
                                {u"before"_s, before.isEmpty() ? QJsonValue() : before},
                                {u"after"_s, after.isEmpty() ? QJsonValue() : after}});
    }
    return {.text = lines.join(u'\n'), .json = json};
}

PlainRow changeRow(const timeline::ClusterChange& change, const operations::ClusterInfo& cluster) {
    const QStringList undo = undoCommandOf(change);
    return {QString::number(change.id),
            {idCell(change.id),
             operations::timeCell(change.fromMs),
             operations::timeCell(change.toMs),
             {.text = change.isOwn() ? Text::tr("Samsa") : Text::tr("another client"),
              .json = change.isOwn() ? u"samsa"_s : u"other"_s},
             {sentenceOf(change)},
             undo.isEmpty() ? operations::nullCell()
                            : PlainCell{operations::shellLine(QStringList{u"samsa"_s} + undo + cluster.commandOptions)},
             {nameOf(change.kind)},
             operations::flagCell(change.wasWatched),
             change.isOwn() ? idCell(change.auditId) : operations::nullCell(),
             itemsCell(change)}};
}

Result<operations::Answer> listChanges(const operations::Arguments& arguments, operations::Context& context) {
    const qint64 sinceMs = TRY(parseMoment(arguments.text(u"since"_s)));
    const Changes found = TRY(lookOnce(context, {.everything = true}));
    const auto extra = [](const QString& id, const QString& title) {
        return Column{.id = id, .title = title, .shownAtFirst = false};
    };
    operations::Section section{.id = u"changes"_s,
                                .title = Text::tr("Changes"),
                                .table = {{{u"id"_s, Text::tr("ID"), true},
                                           {u"from"_s, Text::tr("After")},
                                           {u"to"_s, Text::tr("Before")},
                                           {u"by"_s, Text::tr("By")},
                                           {u"summary"_s, Text::tr("Change")},
                                           {u"undo"_s, Text::tr("Undo")},
                                           extra(u"kind"_s, Text::tr("Kind")),
                                           extra(u"watched"_s, Text::tr("Watched")),
                                           extra(u"auditId"_s, Text::tr("Audit entry")),
                                           extra(u"items"_s, Text::tr("Items"))}},
                                .emptyText = Text::tr("Samsa has seen no change in this period.")};
    for (const auto& change : found.records)
        if (change.toMs >= sinceMs)
            section.table.rows.append(changeRow(change, context.cluster()));
    QStringList reasons = found.unread;
    if (found.isFirstLook)
        reasons.prepend(Text::tr("this is Samsa's first look at the cluster, so it has nothing to compare with"));
    if (!reasons.isEmpty())
        section.certainty = Certainty::atLeast(reasons.join(u"; "));
    return operations::Answer{{section}};
}

} // namespace

void declareListChanges(operations::Registry& registry) {
    registry.add({.id = u"state changes"_s,
                  .title = Text::tr("List changes to topics, settings, ACLs and quotas, whoever made them"),
                  .description = Text::tr("It compares the cluster with what Samsa last saw, in the window, in samsa "
                                          "watch or with this command. It knows only the period of a change."),
                  .parameters = {{.name = u"since"_s,
                                  .help = Text::tr("Only changes from this time on, such as 2h or 2026-11-26."),
                                  .defaultValue = u"7d"_s,
                                  .chooser = operations::Parameter::Chooser::Time}},
                  .examples = {{}, {u"--since"_s, u"2h"_s}},
                  .query = listChanges});
}

} // namespace models::inventory
