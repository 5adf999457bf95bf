#pragma once
// Writes a JSON object whose members are all strings, such as a row of a table. Unlike QJsonObject, it keeps their
// order. One thread uses it.

#include <QByteArray>
#include <QStringEncoder>

namespace models::formats {

class JsonObjectText {
public:
    JsonObjectText();
    void add(QStringView name, QStringView value);
    QByteArray finish() &&;

private:
    /// It writes the separator and then the string.
    void append(char separator, QStringView text);

    QStringEncoder m_utf8{QStringEncoder::Utf8, QStringEncoder::Flag::Stateless};
    QByteArray m_json; ///< It is larger than its content, which ends at m_size.
    qsizetype m_size = 0;
};

} // namespace models::formats
