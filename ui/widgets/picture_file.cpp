#include "ui/widgets/picture_file.h"

#include "models/base/file_writer.h"
#include "models/base/reason.h"

#include <QBuffer>
#include <QFileInfo>
#include <QImageWriter>

namespace ui::widgets {

models::Result<void> writePicture(const QString& path, const QImage& picture) {
    const QByteArray extension = QFileInfo(path).suffix().toLower().toUtf8();
    QBuffer encoded;
    QImageWriter encoder(&encoded, QImageWriter::supportedImageFormats().contains(extension) ? extension : "png");
    if (!encoder.write(picture))
        return models::fail(models::ErrorCode::Internal, models::Attempt::tr("write %1").arg(path),
                            picture.isNull() ? models::Reason::tr("there is not enough memory")
                                             : encoder.errorString());
    return models::writeFile(path, encoded.data());
}

} // namespace ui::widgets
