#include "ui/compose/headers_form.h"

#include "models/serdes/value_text.h"
#include "ui/compose/compose_fields.h"
#include "ui/compose/composer.h"
#include "ui/theme/icons.h"

#include <QVBoxLayout>
#include <QtEndian>

using namespace Qt::StringLiterals;

namespace ui::compose {

using models::compose::DraftHeader;

namespace {

/// The entries of a row's format. A draft keeps the numbers as base64.
enum HeaderFormat { TextHeader, Base64Header, NullHeader, Int32Header, Int64Header };

constexpr int kHeaderNameWidth = 160;
constexpr int kHeaderShownMax = 64 << 10;
/// These begin the text of a number that is not valid yet. It is not base64, so the draft cannot be sent.
const QString kInvalidInt32 = u"#int32 "_s, kInvalidInt64 = u"#int64 "_s;

QString numberAsBase64(const QString& text, bool isLong) {
    bool isValid = false;
    const qint64 number = isLong ? text.trimmed().toLongLong(&isValid) : text.trimmed().toInt(&isValid);
    if (!isValid)
        return (isLong ? kInvalidInt64 : kInvalidInt32) + text;
    QByteArray bytes(8, '\0');
    qToBigEndian(number, bytes.data());
    return QString::fromLatin1(bytes.right(isLong ? 8 : 4).toBase64());
}

bool isInvalidNumber(const DraftHeader& header) {
    return header.format == PartFormat::Base64 &&
           (header.text.startsWith(kInvalidInt32) || header.text.startsWith(kInvalidInt64));
}

std::pair<HeaderFormat, QString> headerAsShown(const DraftHeader& header) {
    if (header.format == PartFormat::Null)
        return {NullHeader, {}};
    if (header.format != PartFormat::Base64)
        return {TextHeader, header.text};
    if (isInvalidNumber(header))
        return {header.text.startsWith(kInvalidInt64) ? Int64Header : Int32Header,
                header.text.mid(kInvalidInt32.size())};
    const QByteArray bytes = QByteArray::fromBase64(header.text.toLatin1());
    const auto number = models::serdes::binaryNumber(bytes);
    if (number && QString::fromLatin1(bytes.toBase64()) == header.text)
        return {bytes.size() == 8 ? Int64Header : Int32Header, QString::number(*number)};
    return {Base64Header, header.text};
}

class HeaderField : public QLineEdit {
public:
    HeaderField(int width, QWidget* parent)
        : QLineEdit(parent)
        , m_width(width) {
        setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
        setMaxLength(std::numeric_limits<int>::max()); // A shorter limit would cut what is pasted.
        widgets::setMono(this);
    }
    [[nodiscard]] QSize sizeHint() const override {
        return {theme::scaled(this, m_width), QLineEdit::sizeHint().height()};
    }

private:
    int m_width;
};

} // namespace

HeadersForm::HeadersForm(Composer* composer, QWidget* parent)
    : QWidget(parent)
    , m_composer(composer)
    , m_layout(new QVBoxLayout) {
    m_layout->setSpacing(6);
    addRow();
    const auto add = [this] {
        m_wantsBlankRow = true;
        m_rows.last().value->setFocus(); // The button is about to be hidden.
        refresh();
        m_rows.last().name->setFocus();
    };
    auto* button =
        new widgets::Button(widgets::localAction(this, tr("Add a header"), add), theme::ButtonKind::Quiet, this);
    button->setIcon(theme::icon(u"plus"_s));
    m_add = button;
    auto* row = fieldRow(this);
    row->addLayout(m_layout);
    row->addWidget(m_add, 0, Qt::AlignBottom);
    row->addStretch(1);
    connect(composer, &Composer::changed, this, [this] { refresh(); });
    refresh();
}

void HeadersForm::focusHeader(int index) {
    if (index >= 0 && index < m_rows.size())
        m_rows[index].value->setFocus();
}

void HeadersForm::addRow() {
    const qsizetype index = m_rows.size();
    auto* box = new QWidget(this);
    Row row{box,
            new HeaderField(kHeaderNameWidth, box),
            new HeaderField(kFieldWidth - kHeaderNameWidth - theme::kGap, box),
            new LabeledChoice(tr("Header value format"), LabeledChoice::kFitsChoice, theme::Face::Text, box),
            nullptr,
            new widgets::PlainLabel({}, box, theme::Face::Small, theme::Ink::Bad)};
    row.name->setAccessibleName(tr("Header name"));
    row.name->setPlaceholderText(tr("name"));
    row.value->setAccessibleName(tr("Header value"));
    row.format->setChoices({tr("Text"), tr("Base64"), tr("Null"), tr("4-byte integer"), tr("8-byte integer")},
                           TextHeader);
    row.problem->setWordWrap(true);
    row.problem->hide();
    auto* button =
        new widgets::Button(widgets::localAction(box, tr("Remove the header"), [this, index] { remove(index); }),
                            theme::ButtonKind::Quiet, box);
    button->setText({});
    button->setIcon(theme::icon(u"close"_s));
    row.remove = button;
    const QWidgetList fields{row.name, row.value, row.format, row.remove};
    auto* line = fieldRow();
    for (auto* field : fields)
        line->addWidget(field);
    line->addStretch(1);
    auto* lines = new QVBoxLayout(box);
    lines->setContentsMargins({});
    lines->setSpacing(2);
    lines->addLayout(line);
    lines->addWidget(row.problem);
    m_layout->addWidget(box);
    if (index > 0) {
        QWidget* previous = m_rows.last().remove;
        for (auto* field : fields)
            setTabOrder(std::exchange(previous, field), field);
    }
    connect(row.name, &QLineEdit::textEdited, this, [this, index](const QString& name) {
        m_rows[index].shown->name = name;
        store(index);
    });
    connect(row.value, &QLineEdit::textEdited, this, [this, index] { takeValue(index, true); });
    connect(row.format, &QComboBox::activated, this, [this, index] { takeValue(index, false); });
    m_rows.append(row);
    box->show();
}

void HeadersForm::store(qsizetype index) {
    const DraftHeader header = *m_rows[index].shown;
    const bool isLast = index + 1 == m_rows.size();
    const bool becomesBlankRow = isLast && header == DraftHeader();
    if (isLast)
        m_wantsBlankRow = becomesBlankRow;
    m_composer->edit([&](Draft& draft) {
        if (isLast)
            draft.headers.resize(becomesBlankRow ? index : index + 1);
        if (!becomesBlankRow)
            draft.headers[index] = header;
    });
}

void HeadersForm::remove(qsizetype index) {
    m_rows[std::max<qsizetype>(0, index - 1)].name->setFocus();
    m_wantsBlankRow = false;
    if (index < m_composer->draft().headers.size())
        m_composer->edit([index](Draft& draft) { draft.headers.removeAt(index); });
    else
        refresh();
}

void HeadersForm::takeValue(qsizetype index, bool typed) {
    auto& row = m_rows[index];
    if (typed && row.format->currentIndex() == NullHeader)
        row.format->setCurrentIndex(TextHeader);
    const int format = row.format->currentIndex();
    DraftHeader header = *row.shown;
    if (typed || header.text.size() <= kHeaderShownMax)
        header.text = row.value->text();
    header.format = format == TextHeader   ? PartFormat::Text
                    : format == NullHeader ? PartFormat::Null
                                           : PartFormat::Base64;
    if (format == Int32Header || format == Int64Header)
        header.text = numberAsBase64(header.text, format == Int64Header);
    row.value->setPlaceholderText(tr("value"));
    row.format->updateGeometry();
    row.shown = header;
    if (format == NullHeader || header.text.size() > kHeaderShownMax)
        showHeader(row, header);
    store(index);
}

void HeadersForm::showHeader(Row& row, const DraftHeader& header) {
    row.shown = header;
    const auto [format, text] = headerAsShown(header);
    const bool isTooLong = text.size() > kHeaderShownMax;
    row.name->setText(header.name);
    row.value->setText(isTooLong ? QString() : text);
    row.value->setPlaceholderText(isTooLong ? tr("Too long to edit here. It is sent unchanged.") : tr("value"));
    row.format->setChoices(row.format->choices(), format);
}

void HeadersForm::refresh() {
    const auto& headers = m_composer->draft().headers;
    if (std::exchange(m_draftNumber, m_composer->draftNumber()) != m_composer->draftNumber())
        m_wantsBlankRow = false;
    const bool hasBlankRow = headers.isEmpty() || m_wantsBlankRow;
    const qsizetype rowCount = headers.size() + (hasBlankRow ? 1 : 0);
    while (m_rows.size() > rowCount) {
        auto* box = m_rows.takeLast().widget;
        box->hide();
        box->deleteLater();
    }
    while (m_rows.size() < rowCount)
        addRow();
    for (qsizetype index = 0; index < rowCount; ++index) {
        auto& row = m_rows[index];
        if (const DraftHeader header = headers.value(index); row.shown != header)
            showHeader(row, header);
        row.format->setVisible(index < headers.size());
        row.remove->setVisible(!headers.isEmpty());
        if (m_composer->isChecked())
            showProblem(index);
    }
    m_add->setVisible(!hasBlankRow);
}

void HeadersForm::showProblem(qsizetype index) {
    const auto& row = m_rows[index];
    const auto& problems = m_composer->check().problems;
    const auto problem = std::ranges::find(problems, index, &models::compose::Problem::header);
    const bool isWrong = problem != problems.end() && !problem->isWarning;
    if (isInvalidNumber(*row.shown))
        row.problem->setText(tr("Enter a whole number that fits this size."));
    else
        row.problem->setText(problem != problems.end() ? problem->sentence() : QString());
    row.problem->setInk(isWrong ? theme::Ink::Bad : theme::Ink::Warn);
    row.problem->setVisible(!row.problem->text().isEmpty());
    widgets::setFieldState(row.value, isWrong ? widgets::FieldState::Invalid : widgets::FieldState::Neutral);
}

} // namespace ui::compose
