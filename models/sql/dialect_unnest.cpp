// The table function behind unnest(). SQLite's json_each() would do the same, but its columns id, key, type and value
// would clash with those of a topic, and it rounds long numbers.
#include "models/sql/dialect_functions.h"
#include "models/sql/json_fields.h"
#include "models/sql/text.h"

namespace models::sql {
namespace {

using namespace Qt::StringLiterals;

constexpr int kListColumn = 1;
constexpr std::string_view kJsonSpaces = " \t\r\n";

struct ElementCursor : sqlite3_vtab_cursor {
    std::string list;
    std::size_t next = 0; ///< Where the next element begins.
    std::string element;  ///< It is in brackets of its own, and empty after the last one.
    sqlite3_int64 number = 0;
    JsonFields json;

    static ElementCursor& of(sqlite3_vtab_cursor* cursor) { return *static_cast<ElementCursor*>(cursor); }

    int start(const Value& value) {
        list = value.bytes;
        next = list.find_first_not_of(kJsonSpaces);
        number = 0;
        if (value.kind != Value::Kind::Null && (next == std::string::npos || list[next] != '[')) {
            const QString why = Text::tr("unnest got a value that is not a list. For a field of mixed types, write "
                                         "unnest(iif(tags LIKE '[%', tags, NULL))");
            pVtab->zErrMsg = sqlite3_mprintf("%s", why.toUtf8().constData());
            return SQLITE_ERROR;
        }
        next += value.kind != Value::Kind::Null ? 1 : 0;
        return advance();
    }

    int advance() {
        const std::size_t begin = list.find_first_not_of(kJsonSpaces, next);
        element.clear();
        ++number;
        int depth = 0;
        bool isQuoted = false;
        for (std::size_t at = begin; at < list.size(); ++at) {
            const char c = list[at];
            if (isQuoted || c == '"') {
                at += c == '\\' ? 1 : 0;
                isQuoted = isQuoted != (c == '"');
            } else if (depth == 0 && (c == ',' || c == ']')) {
                element = at == begin ? "" : '[' + list.substr(begin, at - begin) + ']';
                next = c == ',' ? at + 1 : list.size();
                break;
            } else {
                depth += c == '[' || c == '{' ? 1 : c == ']' || c == '}' ? -1 : 0;
            }
        }
        return SQLITE_OK;
    }
};

int planElements(sqlite3_vtab* /*table*/, sqlite3_index_info* info) {
    for (int i = 0; i < info->nConstraint; ++i)
        if (const auto& each = info->aConstraint[i];
            each.iColumn == kListColumn && each.op == SQLITE_INDEX_CONSTRAINT_EQ && each.usable != 0) {
            info->aConstraintUsage[i] = {1, 1};
            info->estimatedCost = 1;
            info->estimatedRows = 3;
            return SQLITE_OK;
        }
    return SQLITE_CONSTRAINT;
}

sqlite3_module elementModule() {
    sqlite3_module made{};
    made.xConnect = [](sqlite3* database, void* element, int, const char* const*, sqlite3_vtab** table, char**) {
        const QString declaration =
            uR"(CREATE TABLE x(%1, "unnested list" HIDDEN))"_s.arg(quotedName(*static_cast<QString*>(element)));
        const int code = sqlite3_declare_vtab(database, declaration.toUtf8().constData());
        *table = code == SQLITE_OK ? new sqlite3_vtab() : nullptr;
        return code;
    };
    made.xDisconnect = [](sqlite3_vtab* table) {
        delete table;
        return SQLITE_OK;
    };
    made.xBestIndex = planElements;
    made.xOpen = [](sqlite3_vtab*, sqlite3_vtab_cursor** cursor) {
        *cursor = new ElementCursor();
        return SQLITE_OK;
    };
    made.xClose = [](sqlite3_vtab_cursor* cursor) {
        delete &ElementCursor::of(cursor);
        return SQLITE_OK;
    };
    made.xFilter = [](sqlite3_vtab_cursor* cursor, int, const char*, int, sqlite3_value** values) {
        return ElementCursor::of(cursor).start(valueOf(values[0]));
    };
    made.xNext = [](sqlite3_vtab_cursor* cursor) { return ElementCursor::of(cursor).advance(); };
    made.xEof = [](sqlite3_vtab_cursor* cursor) { return ElementCursor::of(cursor).element.empty() ? 1 : 0; };
    made.xColumn = [](sqlite3_vtab_cursor* base, sqlite3_context* context, int column) {
        ElementCursor& cursor = ElementCursor::of(base);
        if (column == kListColumn)
            setResult(context, Value::ofText(cursor.list));
        else if (const auto reached = cursor.json.at(cursor.element, firstElement(), false))
            setResult(context, reached->value);
        return SQLITE_OK;
    };
    made.xRowid = [](sqlite3_vtab_cursor* cursor, sqlite3_int64* id) {
        *id = ElementCursor::of(cursor).number;
        return SQLITE_OK;
    };
    return made;
}

} // namespace

void addUnnest(const Connection& connection, const QString& element) {
    static const sqlite3_module module = elementModule();
    sqlite3_create_module_v2(connection.handle(), (u"unnest "_s + element).toUtf8().constData(), &module,
                             new QString(element), [](void* name) { delete static_cast<QString*>(name); });
}

} // namespace models::sql
