#include "ui/compose/headers_form.h"

#include "models/serdes/value_text.h"
#include "ui/compose/composer.h"
#include "ui/widgets/button.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"

#include <QVBoxLayout>
#include <QtEndian>

using namespace Qt::StringLiterals;

namespace ui::compose {

using models::compose::DraftHeader;

namespace {

/// The entries of a row's format. A draft keeps the numbers as base64.
enum HeaderFormat { TextHeader, Base64Header, NullHeader, Int32Header, Int64Header };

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

} // namespace

HeadersForm::HeadersForm(Composer* composer, QWidget* parent)
    : QScrollArea(parent)
    , m_composer(composer) {
    auto* content = new QWidget(this);
    m_layout = new QVBoxLayout(content);
    m_layout->setContentsMargins(12, 12, 12, 12);
    m_layout->setSpacing(theme::kGap);
    const auto add = [this] {
        m_composer->edit([](Draft& draft) { draft.headers.append(DraftHeader()); });
        m_rows.last().name->setFocus();
    };
    m_add = new widgets::Button(widgets::localAction(this, tr("Add header"), add), theme::ButtonKind::Normal, content);
    m_layout->addWidget(m_add, 0, Qt::AlignLeading);
    m_layout->addStretch(1);
    setWidget(content);
    setWidgetResizable(true);
    setFrameShape(QFrame::NoFrame);
    setFocusPolicy(Qt::NoFocus);
    viewport()->setAutoFillBackground(false);
    content->setAutoFillBackground(false);
    connect(composer, &Composer::changed, this, [this] { refresh(); });
}

void HeadersForm::focusHeader(int index) {
    if (index >= 0 && index < m_rows.size())
        m_rows[index].value->setFocus();
}

void HeadersForm::addRow() {
    const qsizetype index = m_rows.size();
    auto* box = new QWidget(widget());
    Row row{box, new QLineEdit(box), new QLineEdit(box), new QComboBox(box),
            new widgets::PlainLabel({}, box, theme::Face::Small, theme::Ink::Bad)};
    row.name->setAccessibleName(tr("Header name"));
    row.name->setPlaceholderText(tr("name"));
    row.value->setAccessibleName(tr("Header value"));
    row.value->setMaxLength(std::numeric_limits<int>::max()); // A shorter limit would cut what is pasted.
    widgets::setMono(row.name);
    widgets::setMono(row.value);
    row.format->setAccessibleName(tr("Header value format"));
    row.format->addItems({tr("Text"), tr("Base64"), tr("Null"), tr("4-byte integer"), tr("8-byte integer")});
    row.problem->setWordWrap(true);
    row.problem->hide();
    const auto remove = [this, index] {
        m_add->setFocus();
        m_composer->edit([index](Draft& draft) { draft.headers.removeAt(index); });
    };
    auto* button = new widgets::Button(widgets::localAction(box, tr("Remove"), remove), theme::ButtonKind::Quiet, box);
    auto* line = new QHBoxLayout;
    line->setSpacing(theme::kGap);
    line->addWidget(row.name, 1);
    line->addWidget(row.value, 2);
    line->addWidget(row.format);
    line->addWidget(button);
    auto* lines = new QVBoxLayout(box);
    lines->setContentsMargins({});
    lines->setSpacing(2);
    lines->addLayout(line);
    lines->addWidget(row.problem);
    m_layout->insertWidget(static_cast<int>(index), box);
    // Tab reaches the new row just before the button that added it.
    QWidget* previous = m_add;
    for (QWidget* field : std::initializer_list<QWidget*>{row.name, row.value, row.format, button, m_add})
        setTabOrder(std::exchange(previous, field), field);
    connect(row.name, &QLineEdit::textEdited, this, [this, index](const QString& name) {
        m_rows[index].shown->name = name;
        m_composer->edit([&](Draft& draft) { draft.headers[index].name = name; });
    });
    connect(row.value, &QLineEdit::textEdited, this, [this, index] { takeValue(index, true); });
    connect(row.format, &QComboBox::activated, this, [this, index] { takeValue(index, false); });
    m_rows.append(row);
    box->show();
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
    row.value->setPlaceholderText({});
    row.shown = header;
    if (format == NullHeader || header.text.size() > kHeaderShownMax)
        showHeader(row, header);
    m_composer->edit([&](Draft& draft) { draft.headers[index] = header; });
}

void HeadersForm::showHeader(Row& row, const DraftHeader& header) {
    row.shown = header;
    const auto [format, text] = headerAsShown(header);
    const bool isTooLong = text.size() > kHeaderShownMax;
    row.name->setText(header.name);
    row.value->setText(isTooLong ? QString() : text);
    row.value->setPlaceholderText(isTooLong ? tr("Too long to edit here. It is sent unchanged.") : QString());
    row.format->setCurrentIndex(format);
}

void HeadersForm::refresh() {
    const auto& headers = m_composer->draft().headers;
    while (m_rows.size() > headers.size()) {
        auto* box = m_rows.takeLast().widget;
        box->hide();
        box->deleteLater();
    }
    while (m_rows.size() < headers.size())
        addRow();
    for (int index = 0; index < headers.size(); ++index) {
        auto& row = m_rows[index];
        if (row.shown != headers[index])
            showHeader(row, headers[index]);
        if (!m_composer->isChecked())
            continue;
        const auto& problems = m_composer->check().problems;
        const auto problem = std::ranges::find(problems, index, &models::compose::Problem::header);
        const bool isWrong = problem != problems.end() && !problem->isWarning;
        row.problem->setText(isInvalidNumber(headers[index]) ? tr("Enter a whole number that fits this size.")
                             : problem != problems.end()     ? problem->sentence()
                                                             : QString());
        row.problem->setInk(isWrong ? theme::Ink::Bad : theme::Ink::Warn);
        row.problem->setVisible(!row.problem->text().isEmpty());
        widgets::setFieldState(row.value, isWrong ? widgets::FieldState::Invalid : widgets::FieldState::Neutral);
    }
}

} // namespace ui::compose
