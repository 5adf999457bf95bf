// `samsa saved`. Adding, renaming and deleting change only the profile, so they also work on a locked cluster.
#include "models/saved/item_commands.h"

#include "models/saved/item_file.h"
#include "models/saved/item_store.h"
#include "models/saved/message_set.h"
#include "models/saved/text.h"
#include "models/saved/values.h"
#include "models/sql/query.h"
#include "models/store/database.h"

namespace models::saved {
namespace {

using namespace Qt::StringLiterals;
using operations::Arguments;
using operations::Context;
using operations::Parameter;

constexpr operations::Needs kProfileNeeds{.savedSettings = true};

/// The audit log gets only names, because an item may hold a production cluster's content.
struct AlterSaved {
    QString name;
    QString newName = {};           ///< If it is set, the item is renamed.
    std::optional<Item> added = {}; ///< With neither, it is deleted.
    SAMSA_CHANGE(AlterSaved);
};

Result<std::optional<Item>> storedItem(const Context& context, const QString& name) {
    auto* database = TRY(context.backend<store::Database>());
    const auto item = findItem(*database, context.cluster().key, name);
    if (!item && item.error().code == ErrorCode::NotFound)
        return std::nullopt;
    return TRY(item);
}

Result<Item> namedItem(const Context& context, const QString& name) {
    auto* database = TRY(context.backend<store::Database>());
    return findItem(*database, context.cluster().key, name);
}

operations::ChangeType AlterSaved::type() {
    return {{{u"AlterSaved"_s, Text::tr("Change the Saved list")}}, kProfileNeeds};
}

QJsonObject AlterSaved::toJson() const {
    return {{u"kind"_s, u"AlterSaved"_s}, {u"name"_s, name}, {u"newName"_s, newName}, {u"adds"_s, added.has_value()}};
}

Result<AlterSaved> AlterSaved::fromJson(const QJsonObject& json) {
    if (json[u"adds"].toBool()) // Without its item, it would read as a deletion.
        return fail(ErrorCode::Invalid, json[u"name"].toString(), Text::tr("the audit log does not keep the item"));
    return AlterSaved{json[u"name"].toString(), json[u"newName"].toString()};
}

QList<QStringList> AlterSaved::commands() const {
    if (added)
        return {{u"saved"_s, u"add"_s, u"<item.yaml>"_s}};
    return {newName.isEmpty() ? QStringList{u"saved"_s, u"delete"_s, name}
                              : QStringList{u"saved"_s, u"rename"_s, name, newName}};
}

Result<operations::Plan> AlterSaved::plan(Context& context) const {
    const auto before = added ? TRY(storedItem(context, name)) : std::optional(TRY(namedItem(context, name)));
    operations::Plan plan;
    plan.target = name;
    plan.expectation = operations::fingerprint({name, before ? toYaml(*before).value_or(QString()) : QString()});
    plan.undoText = Text::tr("This cannot be undone.");
    if (added) {
        if (before == added)
            return fail(ErrorCode::NothingToDo, name, Text::tr("the item is already saved"));
        plan.title = Text::tr("Save %1").arg(name);
        plan.action = before ? Text::tr("Replace") : Text::tr("Save");
        plan.doneText = Text::tr("Saved %1").arg(name);
        plan.headline = before ? Text::tr("The saved item with this name will be replaced.")
                               : Text::tr("The item will be added to the Saved list.");
        plan.lines = {{name, before ? titleOf(before->kind) : QString(), titleOf(added->kind)}};
        if (!before) {
            plan.undo = AlterSaved{name};
            plan.undoText = Text::tr("Undo deletes the item.");
        }
    } else if (!newName.isEmpty()) {
        TRY(checkName(newName));
        if (TRY(storedItem(context, newName)))
            return fail(ErrorCode::AlreadyExists, newName, Text::tr("another saved item has this name"));
        plan.title = Text::tr("Rename %1").arg(name);
        plan.action = Text::tr("Rename");
        plan.doneText = Text::tr("Renamed %1").arg(name);
        plan.headline = Text::tr("The saved item will be called %1.").arg(newName);
        plan.lines = {{Text::tr("Name"), name, newName}};
        plan.undo = AlterSaved{newName, name};
        plan.undoText = Text::tr("Undo restores the old name.");
    } else {
        plan.title = Text::tr("Delete the saved item %1").arg(name);
        plan.action = Text::tr("Delete");
        plan.doneText = Text::tr("Deleted the saved item %1").arg(name);
        plan.headline = Text::tr("The item will be deleted from the Saved list.");
        plan.lines = {{name, titleOf(before->kind), {}}};
    }
    return plan;
}

Result<QString> AlterSaved::apply(const client::ApprovedPlan&, Context& context) const {
    auto* database = TRY(context.backend<store::Database>());
    const QString& cluster = context.cluster().key;
    TRY(added               ? putItem(*database, cluster, *added)
        : newName.isEmpty() ? removeItem(*database, cluster, name)
                            : renameItem(*database, cluster, name, newName));
    return QString();
}

Result<operations::Verified> AlterSaved::verify(const operations::Plan&, Context& context) const {
    const bool exists = TRY(storedItem(context, name)).has_value();
    return operations::Verified{{}, exists == added.has_value()};
}

Result<operations::Answer> listSaved(const Arguments&, Context& context) {
    auto* database = TRY(context.backend<store::Database>());
    const auto items = TRY(listItems(*database, context.cluster().key));
    PlainTable table{{{u"name"_s, Text::tr("Name")},
                      {u"kind"_s, Text::tr("Kind")},
                      {u"topics"_s, Text::tr("Topics")},
                      {u"values"_s, Text::tr("Asks for")}}};
    for (const auto& item : items)
        table.rows.append({item.name,
                           {{item.name},
                            {idOf(item.kind)},
                            operations::listCell(item.topics()),
                            operations::listCell(askedValues(item))}});
    return operations::Answer{{{.id = u"items"_s,
                                .title = Text::tr("Saved"),
                                .table = table,
                                .emptyText = Text::tr("Nothing is saved for this cluster.")}}};
}

Result<operations::Answer> showSaved(const Arguments& arguments, Context& context) {
    const Item item = TRY(namedItem(context, arguments.text(u"name"_s)));
    const QString text = TRY(toYaml(item));
    const PlainTable table{{{u"text"_s, item.name}}, {{item.name, {{text}}}}};
    return operations::Answer{{{.id = u"item"_s, .title = item.name, .table = table, .isRecord = true}}};
}

Result<operations::Change> addSaved(const Arguments& arguments, Context&) {
    const QString text = TRY(arguments.fileText(u"file"_s));
    const Item item = TRY(fromYaml(text));
    return operations::Change(AlterSaved{item.name, {}, item});
}

Result<operations::Change> renameSaved(const Arguments& arguments, Context&) {
    TRY(checkName(arguments.text(u"new-name"_s)));
    return operations::Change(AlterSaved{arguments.text(u"name"_s), arguments.text(u"new-name"_s)});
}

Result<operations::Change> deleteSaved(const Arguments& arguments, Context&) {
    return operations::Change(AlterSaved{arguments.text(u"name"_s)});
}

Result<operations::Change> sendSaved(const Arguments& arguments, Context& context) {
    const Item item = TRY(itemToRun(arguments, context));
    if (item.kind != Kind::Messages)
        return fail(ErrorCode::Unsupported, item.name, Text::tr("only a set of messages can be run from here"));
    return changeOfSet(item);
}

} // namespace

Result<Item> itemToRun(const Arguments& arguments, const Context& context) {
    const Item item = TRY(namedItem(context, arguments.text(u"name"_s)));
    Values values;
    for (const auto& assignment : arguments.texts(u"value"_s)) {
        const auto given = TRY(sql::parametersOf({assignment}));
        if (values.contains(given.firstKey()))
            return fail(ErrorCode::Invalid, given.firstKey(), Text::tr("this value is given twice"));
        values.insert(given);
    }
    auto ready = withValues(item, values);
    if (const QStringList asked = askedValues(item); !ready && !asked.isEmpty())
        ready.error().why += u" (--value "_s + asked.join(u"=… --value ") + u"=…)"_s;
    return ready;
}

void declareItemCommands(operations::Registry& registry) {
    const Parameter name{.name = u"name"_s, .help = Text::tr("The item's name."), .positional = true, .required = true};
    const QString example = u"Checkout test"_s;
    registry.addChange<AlterSaved>();
    registry.add({.id = u"saved list"_s,
                  .title = Text::tr("List the saved searches, traces, queries, repairs and sets of messages"),
                  .needs = kProfileNeeds,
                  .examples = {{}},
                  .query = listSaved,
                  .forAssistants = false});
    registry.add({.id = u"saved show"_s,
                  .title = Text::tr("Print a saved item as YAML"),
                  .parameters = {name},
                  .needs = kProfileNeeds,
                  .examples = {{example}},
                  .query = showSaved,
                  .forAssistants = false});
    registry.add({.id = kRunOperation.toString(),
                  .title = Text::tr("Run a saved item"),
                  .description = Text::tr("A search, a trace, a query or a repair runs as samsa search, trace, sql or "
                                          "replay, and takes that command's options after its name. A repair or a set "
                                          "of messages shows its plan first."),
                  .parameters = {name,
                                 {.name = u"value"_s,
                                  .help = Text::tr("A value that the item asks for, as NAME=VALUE."),
                                  .repeated = true}},
                  .examples = {{example, u"--value"_s, u"order=A-1042"_s}},
                  .change = sendSaved,
                  .forAssistants = false});
    registry.add({.id = u"saved add"_s,
                  .title = Text::tr("Save an item from a file"),
                  .parameters = {{.name = u"file"_s,
                                  .type = Parameter::Type::File,
                                  .help = Text::tr("The YAML that samsa saved show prints."),
                                  .positional = true,
                                  .required = true}},
                  .needs = kProfileNeeds,
                  .examples = {{u"checkout.yaml"_s}},
                  .change = addSaved,
                  .forAssistants = false});
    registry.add(
        {.id = u"saved rename"_s,
         .title = Text::tr("Rename a saved item"),
         .parameters =
             {name, {.name = u"new-name"_s, .help = Text::tr("Its new name."), .positional = true, .required = true}},
         .needs = kProfileNeeds,
         .examples = {{example, u"Smoke test"_s}},
         .change = renameSaved,
         .forAssistants = false});
    registry.add({.id = u"saved delete"_s,
                  .title = Text::tr("Delete a saved item"),
                  .parameters = {name},
                  .needs = kProfileNeeds,
                  .examples = {{example}},
                  .change = deleteSaved,
                  .forAssistants = false});
}

} // namespace models::saved
