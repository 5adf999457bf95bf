#pragma once
// Inside models/report: the only way in which text becomes markup.

#include <QList>
#include <QString>

namespace models::report {

using Attributes = QList<std::pair<QStringView, QString>>;

/// An element around `markup`, which must come from these functions. The values of the attributes are escaped.
QString element(QStringView name, const QString& markup, const Attributes& attributes = {});
/// An element around plain text.
QString textElement(QStringView name, const QString& text, const Attributes& attributes = {});

} // namespace models::report
