#include "models/messages/row_order.h"

#include <cmath>
#include <numeric>

namespace models::messages {
namespace {

constexpr qsizetype kSortedCharactersMax = 1000;

struct SortKey {
    enum class Rank { Number, Text, None } rank = Rank::None;
    double number = 0;
    QString text = {}; ///< For a number, its digits: they decide where a double cannot.
};

SortKey sortKeyOf(const RowSet& rows, qsizetype row, const Column& column) {
    const auto& record = rows.records[row];
    if (column.kind == Column::Kind::Time)
        return record.timestampMs < 0 ? SortKey()
                                      : SortKey{SortKey::Rank::Number, static_cast<double>(record.timestampMs)};
    const Cell cell = RecordCells(record, rows.topicOf(row)).at(column);
    if (cell.kind == Cell::Kind::Missing || cell.kind == Cell::Kind::Unknown || cell.kind == Cell::Kind::Null)
        return {};
    // Keys, headers and Protobuf's longs have their numbers as text.
    bool isNumber = false;
    const double number = cell.text.toDouble(&isNumber);
    if (isNumber && std::isfinite(number))
        return {SortKey::Rank::Number, number, cell.text};
    return {SortKey::Rank::Text, 0, cell.text.left(kSortedCharactersMax)};
}

int compareKeys(const SortKey& left, const SortKey& right) {
    if (left.rank != right.rank)
        return left.rank < right.rank ? -1 : 1;
    if (left.number != right.number)
        return left.number < right.number ? -1 : 1;
    const int byText = left.text.compare(right.text, Qt::CaseInsensitive);
    return left.number < 0 ? -byText : byText;
}

QList<int> rowNumbers(const RowSet& rows) {
    QList<int> order(rows.records.size());
    std::iota(order.begin(), order.end(), 0);
    return order;
}

auto placeOf(const RowSet& rows, int row) {
    return std::tuple(rows.sources[row], rows.records[row].partition, rows.records[row].offset);
}

} // namespace

QList<int> orderByColumn(const RowSet& rows, const Column& column, bool descending,
                         const std::atomic<bool>& cancelled) {
    std::vector<SortKey> keys;
    keys.reserve(static_cast<std::size_t>(rows.records.size()));
    for (qsizetype row = 0; row < rows.records.size(); ++row) {
        if (cancelled)
            return {};
        keys.push_back(sortKeyOf(rows, row, column));
    }
    QList<int> order = rowNumbers(rows);
    const auto byTime = [&rows](int row) { return std::pair(rows.records[row].timestampMs, placeOf(rows, row)); };
    std::ranges::sort(order, [&](int left, int right) {
        const auto &a = keys[static_cast<std::size_t>(left)], &b = keys[static_cast<std::size_t>(right)];
        if ((a.rank == SortKey::Rank::None) != (b.rank == SortKey::Rank::None))
            return b.rank == SortKey::Rank::None;
        if (const int result = compareKeys(a, b); result != 0)
            return descending ? result > 0 : result < 0;
        return descending ? byTime(right) < byTime(left) : byTime(left) < byTime(right);
    });
    return order;
}

QList<int> orderAsWritten(const RowSet& rows) {
    QList<int> order = rowNumbers(rows);
    std::ranges::sort(order, {}, [&rows](int row) { return placeOf(rows, row); });
    // A message was written no earlier than the ones before it in its partition.
    QList<qint64> writtenMs(order.size());
    for (qsizetype i = 0; i < order.size(); ++i) {
        const int row = order[i], before = order.value(i - 1, -1);
        const bool follows = before >= 0 && rows.sources[before] == rows.sources[row] &&
                             rows.records[before].partition == rows.records[row].partition;
        writtenMs[row] = std::max(rows.records[row].timestampMs, follows ? writtenMs[before] : -1);
    }
    std::ranges::stable_sort(order, {}, [&writtenMs](int row) { return writtenMs[row]; });
    return order;
}

} // namespace models::messages
