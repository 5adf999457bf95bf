// Copying and exporting the rows of a TableView.
#include "ui/widgets/table_export.h"

#include "models/base/csv.h"
#include "models/base/file_writer.h"
#include "models/base/format.h"
#include "models/base/language.h"
#include "models/base/moment.h"
#include "models/base/snapshot_table_model.h"
#include "models/base/task.h"
#include "models/base/time_role.h"
#include "ui/widgets/column_menu.h"
#include "ui/widgets/table_view.h"

#include <QApplication>
#include <QClipboard>
#include <QDateTime>
#include <QFileInfo>
#include <QHeaderView>
#include <QJsonArray>
#include <QJsonDocument>
#include <QMessageBox>
#include <QRegularExpression>
#include <optional>

namespace ui::widgets {

namespace {

QString oneLine(QString text, QChar instead) {
    for (auto& c : text)
        if (c == u'\t' || c == u'\n' || c == u'\r')
            c = instead;
    return text;
}

/// Keeps a text from becoming HTML, a link, a picture, emphasis or another cell. An underscore inside a word is inert,
/// and is common in names. Many viewers would also turn a bare address into a link.
QString markdownCell(const QString& text) {
    static const QRegularExpression active(
        QStringLiteral(R"(([\\`*\[\]<>&|~$@]|(?<![[:alnum:]])_|_(?![[:alnum:]])|:(?=//)|(?<=[wW]{3})\.))"));
    return oneLine(text, u' ').replace(active, QStringLiteral("\\\\1"));
}

/// Many tables show settings, IDs and counts without saying that they are numbers. A spreadsheet shows a short whole
/// number as it is.
models::SpreadsheetCell::Kind kindOfCell(const QString& text, const QVariant& number) {
    static const QRegularExpression shortWhole(QStringLiteral("\\A(?:0|-?[1-9][0-9]{0,10})\\z"));
    return number.isValid() || text.contains(shortWhole) ? models::SpreadsheetCell::Kind::Number
                                                         : models::SpreadsheetCell::Kind::Text;
}

/// Words a number again if `text` is how the window shows it as a count, a size or a duration.
QString inEnglish(const QString& text, double number) {
    const auto whole = static_cast<qint64>(std::clamp(number, -1e18, 1e18));
    for (const auto word : {&models::format::count, &models::format::bytes, &models::format::duration}) {
        if (text != word(whole, QLocale()))
            continue;
        const models::language::InEnglish english;
        return word(whole, QLocale());
    }
    return text;
}

/// The time in ISO 8601 if `text` is how the window shows the moment `ms`, which may lack its day and its zone.
std::optional<QString> isoTimeOf(const QString& text, const QVariant& ms) {
    constexpr double kFirstMs = 1e11, kLastMs = 1e14; // Other numbers are counts or sizes.
    if (ms.typeId() == QMetaType::QString || !(ms.toDouble() >= kFirstMs && ms.toDouble() < kLastMs))
        return std::nullopt;
    const auto whole = static_cast<qint64>(ms.toDouble());
    namespace format = models::format;
    const QString full = format::dateTime(whole), day = format::dayAndClock(whole);
    const QStringList forms{format::clock(whole), format::clock(whole, false), full,
                            full.chopped(4),      day + full.right(4),         day,
                            day.chopped(3)};
    return forms.contains(text) ? std::optional(models::momentText(whole)) : std::nullopt;
}

QVariant timeAt(const std::function<QVariant(int role)>& cell) {
    const QVariant own = cell(models::kTimeRole);
    return own.isValid() ? own : cell(models::SortRole);
}

constexpr const char* kOriginProperty = "exportOrigin";

ExportOrigin exportOriginOf(const QWidget* table) {
    for (const QWidget* at = table; at != nullptr; at = at->parentWidget())
        if (const QVariant origin = at->property(kOriginProperty); origin.isValid())
            return origin.value<std::function<ExportOrigin()>>()();
    return {};
}

/// What some cells say, for models that do not hand out their rows.
struct CopiedCells : models::RowFacts {
    struct Cell {
        QVariant text, number, time;
    };
    QHash<std::pair<int, int>, Cell> cells;
    int rows = 0;
    [[nodiscard]] int count() const override { return rows; }
    [[nodiscard]] QVariant at(int row, int column, int role) const override {
        const auto found = cells.constFind({row, column});
        return found == cells.cend()        ? QVariant()
               : role == models::NumberRole ? found->number
               : role == models::kTimeRole  ? found->time
                                            : found->text;
    }
};

} // namespace

void describeExports(QWidget* page, const std::function<ExportOrigin()>& origin) {
    page->setProperty(kOriginProperty, QVariant::fromValue(origin));
}

struct TableView::Excerpt {
    models::RowFactsPtr facts;
    QList<int> rows;    ///< of the source
    QList<int> columns; ///< as shown, from left to right
    QStringList ids, titles;
    QList<bool> numeric;
};

std::shared_ptr<const TableView::Excerpt> TableView::excerpt(bool selectedOnly) const {
    const auto* rows = model();
    auto excerpt = std::make_shared<Excerpt>();
    excerpt->columns = shownColumns();
    excerpt->columns.removeIf([rows](int column) { return rows->headerData(column, Qt::Horizontal, models::SnapshotTableModelBase::PictureRole).toBool(); });
    for (const int column : excerpt->columns) {
        excerpt->ids.append(columnId(column));
        excerpt->titles.append(rows->headerData(column, Qt::Horizontal).toString());
        excerpt->numeric.append(rows->headerData(column, Qt::Horizontal, models::SnapshotTableModelBase::NumericRole).toBool());
    }
    QList<int> which;
    if (selectedOnly) {
        for (const auto& index : selectionModel()->selectedRows())
            which.append(index.row());
        std::sort(which.begin(), which.end());
    } else {
        for (int row = 0; row < rows->rowCount(); ++row)
            which.append(row);
    }
    for (const int row : which)
        excerpt->rows.append(sourceIndex(rows->index(row, 0)).row());
    if (const auto* model = qobject_cast<const models::SnapshotTableModelBase*>(source()))
        excerpt->facts = model->facts();
    if (!excerpt->facts) {
        auto copied = std::make_shared<CopiedCells>();
        copied->rows = source()->rowCount();
        for (qsizetype i = 0; i < which.size(); ++i)
            for (const int column : excerpt->columns) {
                const auto index = rows->index(which[i], column);
                copied->cells.insert({excerpt->rows[i], column},
                                     {index.data(Qt::DisplayRole), index.data(models::NumberRole),
                                      timeAt([&index](int role) { return index.data(role); })});
            }
        excerpt->facts = std::move(copied);
    }
    return excerpt;
}

QString TableView::textOf(const Excerpt& excerpt, Format format) {
    // Programs read CSV and JSON, and would take the German 1.234 for a fraction.
    const bool isForPrograms = format == Format::Csv || format == Format::Json;
    const bool english = isForPrograms && models::language::differsFromEnglish();
    const auto cell = [&excerpt, english, isForPrograms](int row, qsizetype i) {
        std::optional<models::language::InEnglish> scope;
        if (english)
            scope.emplace();
        QString text = excerpt.facts->at(row, excerpt.columns[i], Qt::DisplayRole).toString();
        scope.reset();
        const QVariant number = excerpt.facts->at(row, excerpt.columns[i], models::NumberRole);
        if (number.typeId() == QMetaType::Nullptr) // The cell only shows a word for it.
            return QString();
        if (isForPrograms && text.contains(u':'))
            if (const auto time =
                    isoTimeOf(text, timeAt([&](int role) { return excerpt.facts->at(row, excerpt.columns[i], role); })))
                return *time;
        if (!english)
            return text;
        // Some tables have worded their cells already.
        return number.isValid() ? inEnglish(text, number.toDouble()) : text;
    };
    if (format == Format::Json) {
        QJsonArray all;
        for (const int row : excerpt.rows) {
            QJsonObject one;
            for (qsizetype i = 0; i < excerpt.columns.size(); ++i) {
                const QVariant number = excerpt.facts->at(row, excerpt.columns[i], models::NumberRole);
                one.insert(excerpt.ids[i], number.isValid() ? QJsonValue::fromVariant(number) : QJsonValue(cell(row, i)));
            }
            all.append(one);
        }
        return QString::fromUtf8(QJsonDocument(all).toJson());
    }
    const QStringList titles = english && models::language::isTranslated() ? excerpt.ids : excerpt.titles;
    QStringList lines;
    if (format == Format::Markdown) {
        const auto line = [&](auto&& text) {
            QStringList cells;
            for (qsizetype i = 0; i < excerpt.columns.size(); ++i)
                cells.append(markdownCell(text(i)));
            lines.append(QStringLiteral("| ") + cells.join(QStringLiteral(" | ")) + QStringLiteral(" |"));
        };
        line([&](qsizetype i) { return titles[i]; });
        QStringList rule;
        for (const bool numeric : excerpt.numeric)
            rule.append(numeric ? QStringLiteral("---:") : QStringLiteral("---"));
        lines.append(QStringLiteral("|") + rule.join(u'|') + QStringLiteral("|"));
        for (const int row : excerpt.rows)
            line([&](qsizetype i) { return cell(row, i); });
    } else {
        const QChar separator = format == Format::Csv ? u',' : u'\t';
        lines.append(models::spreadsheetTitles(titles, separator).replace(u'\n', u' '));
        for (const int row : excerpt.rows) {
            QList<models::SpreadsheetCell> cells;
            for (qsizetype i = 0; i < excerpt.columns.size(); ++i) {
                const QString text = format == Format::Csv ? cell(row, i) : oneLine(cell(row, i), u' ');
                cells.append({text, kindOfCell(text, excerpt.facts->at(row, excerpt.columns[i], models::NumberRole))});
            }
            lines.append(models::spreadsheetLine(cells, separator));
        }
    }
    return lines.join(u'\n') + u'\n';
}

QString TableView::textOf(Format format, bool selectedOnly) const { return textOf(*excerpt(selectedOnly), format); }

void TableView::copy(Format format) {
    if (!selectionModel()->hasSelection())
        return;
    const auto rows = excerpt(true);
    const auto take = [](const QString& text) { QApplication::clipboard()->setText(text); };
    if (rows->rows.size() > models::SnapshotTableModelBase::kRowsAtOnceMax) {
        models::task::run(this, [rows, format] { return textOf(*rows, format); }, take, models::task::Lane::Ordered);
        return;
    }
    // One row by Ctrl+C is for pasting somewhere: no header then.
    QString text = textOf(*rows, format);
    if (format == Format::Tsv && rows->rows.size() == 1)
        text = text.section(u'\n', 1).chopped(1);
    take(text);
}

void TableView::exportRows() {
    const QList<FileKind> kinds{{tr("CSV"), QStringLiteral("csv")}, {tr("JSON"), QStringLiteral("json")}, {tr("Markdown"), QStringLiteral("md")}};
    static const QRegularExpression gap(QStringLiteral("[^\\w]+"), QRegularExpression::UseUnicodePropertiesOption);
    constexpr qsizetype kNameMax = 100;
    const ExportOrigin origin = exportOriginOf(this);
    const auto rows = excerpt(false); // The caveat is about these, whatever arrives while the dialog is open.
    QStringList words = QString(origin.name + u' ' + accessibleName()).toLower().split(gap, Qt::SkipEmptyParts);
    words.removeDuplicates();
    const auto where = promptForExportFile(this, tr("Export all rows"), words.join(u'-').left(kNameMax), kinds);
    if (!where)
        return;
    const auto& [path, kind] = *where;
    const Format format = kind == 1 ? Format::Json : kind == 2 ? Format::Markdown : Format::Csv;
    models::task::run(
        this, [rows, format, path = path] { return models::writeFile(path, textOf(*rows, format).toUtf8()); },
        [this, origin, count = rows->rows.size(), path = path](const models::Result<void>& written) {
            const QString done =
                tr("Exported %Ln row(s) to %1.", nullptr, static_cast<int>(count)).arg(QFileInfo(path).fileName());
            if (written && origin.confirm)
                origin.confirm(QString(done + u' ' + origin.caveat).trimmed(), origin.caveat.isEmpty());
            if (!written)
                QMessageBox::warning(
                    this, tr("Export failed"),
                    tr("Could not write the rows to %1: %2. Choose another folder.").arg(path, written.error().why));
        });
}

} // namespace ui::widgets
