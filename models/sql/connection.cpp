#include "models/sql/connection.h"

#include "models/sql/text.h"

namespace models::sql {
namespace {

int authorize(void* /*unused*/, int action, const char* /*first*/, const char* function, const char* /*schema*/,
              const char* /*view*/) {
    if (action == SQLITE_FUNCTION)
        return sqlite3_stricmp(function, "load_extension") == 0 || sqlite3_stricmp(function, "fts3_tokenizer") == 0
                   ? SQLITE_DENY
                   : SQLITE_OK;
    return action == SQLITE_ATTACH || action == SQLITE_DETACH || action == SQLITE_PRAGMA ||
                   action == SQLITE_TRANSACTION || action == SQLITE_SAVEPOINT
               ? SQLITE_DENY
               : SQLITE_OK;
}

} // namespace

Result<Connection> Connection::open(const std::atomic<bool>& isStopped) {
    constexpr int kStepsBetweenChecks = 10'000;
    sqlite3* handle = nullptr;
    const int code = sqlite3_open_v2("", &handle, SQLITE_OPEN_READWRITE | SQLITE_OPEN_NOMUTEX, nullptr);
    Connection connection;
    connection.m_handle.reset(handle);
    if (code != SQLITE_OK)
        return std::unexpected(connection.lastError());
    const auto stops = [](void* flag) { return *static_cast<const std::atomic<bool>*>(flag) ? 1 : 0; };
    // NOLINTNEXTLINE(cppcoreguidelines-pro-type-const-cast): the callback only reads it.
    sqlite3_progress_handler(handle, kStepsBetweenChecks, stops, const_cast<std::atomic<bool>*>(&isStopped));
    // The size of the cache, in KiB, also limits how much a sort keeps in memory.
    TRY(connection.execute(QStringLiteral("PRAGMA journal_mode = OFF; PRAGMA temp_store = FILE; PRAGMA threads = 2;"
                                          "PRAGMA cache_size = -16000; BEGIN")));
    return connection;
}

void Connection::allowOnlyQueries(bool isOn) const {
    sqlite3_set_authorizer(handle(), isOn ? authorize : nullptr, nullptr);
}

Result<void> Connection::execute(const QString& sql) const {
    if (sqlite3_exec(handle(), sql.toUtf8().constData(), nullptr, nullptr, nullptr) != SQLITE_OK)
        return std::unexpected(lastError());
    return {};
}

Result<Statement> Connection::prepare(const QString& sql) const {
    sqlite3_stmt* statement = nullptr;
    if (sqlite3_prepare_v2(handle(), sql.toUtf8().constData(), -1, &statement, nullptr) != SQLITE_OK)
        return std::unexpected(lastError());
    return Statement(statement);
}

Result<bool> Connection::step(const Statement& statement) const {
    const int code = sqlite3_step(statement.get());
    if (code != SQLITE_ROW && code != SQLITE_DONE)
        return std::unexpected(lastError());
    if (code == SQLITE_DONE)
        sqlite3_reset(statement.get());
    return code == SQLITE_ROW;
}

Error Connection::lastError() const {
    const QString why = QString::fromUtf8(sqlite3_errmsg(handle()));
    switch (sqlite3_errcode(handle())) {
    case SQLITE_INTERRUPT:
        return {ErrorCode::Cancelled, {}, Text::tr("the query was stopped")};
    case SQLITE_FULL:
    case SQLITE_IOERR:
    case SQLITE_CANTOPEN:
        return {ErrorCode::Storage,
                {},
                Text::tr("the query cannot write its temporary files (%1). Narrow it, or set SQLITE_TMPDIR to a folder "
                         "with more room")
                    .arg(why)};
    default:
        return {ErrorCode::Invalid, {}, why};
    }
}

QString quotedName(QString name) {
    return u'"' + name.replace(u'"', QLatin1String("\"\"")) + u'"';
}

void bindValue(const Statement& statement, int parameter, const Value& value) {
    const char* bytes = value.bytes.empty() ? "" : value.bytes.data();
    if (value.kind == Value::Kind::Integer)
        sqlite3_bind_int64(statement.get(), parameter, value.integer);
    else if (value.kind == Value::Kind::Real)
        sqlite3_bind_double(statement.get(), parameter, value.real);
    else if (value.kind == Value::Kind::Text)
        sqlite3_bind_text64(statement.get(), parameter, bytes, value.bytes.size(), SQLITE_TRANSIENT, SQLITE_UTF8);
    else if (value.kind == Value::Kind::Blob)
        sqlite3_bind_blob64(statement.get(), parameter, bytes, value.bytes.size(), SQLITE_TRANSIENT);
    else
        sqlite3_bind_null(statement.get(), parameter);
}

Value valueOf(sqlite3_value* value) {
    const int type = sqlite3_value_type(value);
    if (type == SQLITE_INTEGER)
        return Value::of(sqlite3_value_int64(value));
    if (type == SQLITE_FLOAT)
        return Value::ofReal(sqlite3_value_double(value));
    if (type == SQLITE_NULL)
        return {};
    const auto* begin = static_cast<const char*>(sqlite3_value_blob(value));
    const std::string_view bytes(begin, static_cast<std::size_t>(sqlite3_value_bytes(value)));
    return type == SQLITE_TEXT ? Value::ofText(bytes) : Value::ofBlob(bytes);
}

void setResult(sqlite3_context* context, const Value& value) {
    const char* bytes = value.bytes.empty() ? "" : value.bytes.data();
    if (value.kind == Value::Kind::Integer)
        sqlite3_result_int64(context, value.integer);
    else if (value.kind == Value::Kind::Real)
        sqlite3_result_double(context, value.real);
    else if (value.kind == Value::Kind::Text)
        sqlite3_result_text64(context, bytes, value.bytes.size(), SQLITE_TRANSIENT, SQLITE_UTF8);
    else if (value.kind == Value::Kind::Blob)
        sqlite3_result_blob64(context, bytes, value.bytes.size(), SQLITE_TRANSIENT);
}

} // namespace models::sql
