#include "app/cli/lab_text.h"

#include "app/cli/audited_lab.h"
#include "app/cli/checkup_report.h"
#include "app/cli/output.h"
#include "embedded-broker/platform/system.h"

#include <fmt/chrono.h>
#include <fmt/format.h>

namespace app::cli {

namespace {

std::string labCell(const nlohmann::json& row, const char* field) {
    if (std::string_view(field) == "atMs")
        return fmt::format("{:%F %T}", platform::localTime(row.value(field, std::time_t{0}) / 1000));
    if (row.value(field, nlohmann::json()).is_boolean())
        return row.value(field, false) ? "yes" : "no";
    std::string items;
    for (const auto& item : fieldList(row, field))
        items += (items.empty() ? "" : ", ") + (item.is_string() ? item.get<std::string>() : item.dump());
    return printable(row.value(field, nlohmann::json()).is_array() ? items : fieldText(row, field));
}

/// Each column is a field and its heading.
std::string labTable(const nlohmann::json& rows, const std::vector<std::pair<const char*, const char*>>& columns,
                     const std::string& empty) {
    if (rows.empty())
        return empty + '\n';
    std::vector<std::string> lines(rows.size() + 1);
    for (const auto& [field, heading] : columns) {
        std::vector<std::string> cells{heading};
        for (const auto& row : rows)
            cells.push_back(labCell(row, field));
        const auto width = std::ranges::max(cells, {}, &std::string::size).size();
        for (std::size_t i = 0; i < lines.size(); ++i)
            lines[i] += fmt::format("{:<{}}  ", cells[i], width);
    }
    std::string text;
    for (const auto& line : lines)
        text += line.substr(0, line.find_last_not_of(' ') + 1) + '\n';
    return text;
}

std::string labOutcome(std::string_view call, const nlohmann::json& result) {
    const auto field = [&result](const char* name) { return printable(fieldText(result, name)); };
    if (call == "faults")
        return labTable(fieldList(result, "faults"),
                        {{"id", "ID"}, {"title", "FAULT"}, {"detail", "DETAILS"}, {"hits", "HITS"}, {"ended", "ENDED"}},
                        "The cluster has no faults.") +
               (result.contains("script") ? "A script is running, which 'samsa cluster heal' stops.\n" : "") +
               (field("likeKafka") == "true" ? "The cluster fails like Apache Kafka.\n" : "") +
               (field("aheadMs") != "0" ? fmt::format("The data is aged by {} ms.\n", field("aheadMs")) : "");
    if (call == "timeline")
        return labTable(fieldList(result, "entries"),
                        {{"id", "ID"}, {"atMs", "TIME"}, {"kind", "KIND"}, {"text", "WHAT HAPPENED"}},
                        "There are no entries.");
    if (call == "clients")
        return labTable(fieldList(result, "clients"),
                        {{"name", "CLIENT"},
                         {"software", "LIBRARY"},
                         {"version", "VERSION"},
                         {"pid", "PROCESS"},
                         {"groups", "GROUPS"}},
                        fieldList(result, "unheard").empty() ? "No client is connected." : "No client was seen.");
    if (call == "snapshots")
        return labTable(fieldList(result, "snapshots"),
                        {{"tag", "TAG"}, {"atMs", "TAKEN"}, {"bytes", "BYTES"}, {"damaged", "UNREADABLE"}},
                        "The cluster has no snapshots.");
    if (call == "fault")
        return fmt::format("{}{}\n", field(result.contains("text") ? "text" : "title"),
                           field("lasting") == "true" ? " (fault " + field("id") + ")" : "");
    if (call == "heal")
        return fmt::format("Faults healed: {}\n", fieldList(result, "healed").size());
    if (call == "like-kafka")
        return field("likeKafka") == "true" ? "The cluster now fails like Apache Kafka\n"
                                            : "The cluster now recovers quickly\n";
    if (call == "script")
        return fmt::format("Started chaos with the seed {}; 'samsa cluster heal' stops it\n", field("seed"));
    if (call == "snapshot")
        return fmt::format("Took the snapshot {}\n", field("tag"));
    if (call == "rewind")
        return "Rewound the cluster" +
               (result.contains("kept") ? "; to undo that, rewind to " + field("kept") : std::string()) + '\n';
    if (call == "fork")
        return fmt::format("Started the fork {}: {}\n", field("name"), field("bootstrapServers"));
    if (call == "compact")
        return fmt::format("The replicas went from {} to {} bytes\n", field("bytesBefore"), field("bytesAfter"));
    return call == "advance" ? "Aged the data\n" : "Deleted the snapshot\n";
}

} // namespace

std::string describeLabResult(std::string_view call, const nlohmann::json& result) {
    if (call == "checkup")
        return CheckupReport(result).text();
    std::string text = labOutcome(call, result);
    for (const auto& partition : fieldList(result, "emptied"))
        text += fmt::format("The partition {} had lost its files, and is empty.\n", printable(partition.dump()));
    for (const auto& client : fieldList(result, "restart"))
        text += fmt::format("Restart {}: {}\n", labCell(client, "client"), labCell(client, "why"));
    for (const auto& broker : fieldList(result, "unheard"))
        text += call == "rewind"
                    ? fmt::format("The clients of broker {} could not be checked.\n", printable(broker.dump()))
                    : fmt::format("This is incomplete for broker {}.\n", printable(broker.dump()));
    if (result.contains("partial"))
        text += fmt::format("This may be incomplete: {}.\n", labCell(result, "partial"));
    if (result.value("dropped", std::int64_t{0}) > 0)
        text += "This is incomplete: the lab could not keep everything.\n";
    return text;
}

} // namespace app::cli
