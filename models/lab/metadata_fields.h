#pragma once
// Reads the text in which the engine prints a record of the metadata log. Pure.
//
//     TopicRecord{name: "orders", topicId: qFcY62yzTNiQyHmdmz_Dcw}

#include <QStringList>
#include <optional>

namespace models::lab {

class MetadataFields {
public:
    /// `printed` is a record, or an element of a list of structures. Any other text has no fields.
    explicit MetadataFields(QStringView printed);

    [[nodiscard]] bool has(const QStringList& names) const;
    /// A string without its quotes and escapes, or any other value as it is printed. Null if it is null or missing.
    [[nodiscard]] QString text(QStringView name) const;
    [[nodiscard]] int number(QStringView name, int otherwise = -1) const;
    /// None if the list is null or missing.
    [[nodiscard]] std::optional<QList<int>> numbers(QStringView name) const;
    [[nodiscard]] QList<MetadataFields> structures(QStringView name) const;
    /// "name: value", as they are printed.
    [[nodiscard]] const QStringList& lines() const { return m_lines; }

private:
    [[nodiscard]] QStringView printedValue(QStringView name) const;
    QStringList m_lines;
};

} // namespace models::lab
