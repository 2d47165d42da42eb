/** Renders text as a QR code, black on white in every theme, with the quiet zone that scanners need. */
import qrcode from 'qrcode'

const quietZone = 4

interface QrCodeImageProps {
  text: string
  label: string
  /** Error correction level: M recovers 15% of a damaged code, L 7%. */
  level?: 'L' | 'M'
}

export function QrCodeImage({ text, label, level = 'M' }: QrCodeImageProps) {
  const { size, data } = qrcode.create(text, { errorCorrectionLevel: level }).modules
  const path = Array.from(data, (dark, i) => (dark === 1 ? `M${i % size} ${Math.floor(i / size)}h1v1h-1z` : '')).join('')
  const side = size + 2 * quietZone
  return (
    <svg className="qr" role="img" aria-label={label} viewBox={`${-quietZone} ${-quietZone} ${side} ${side}`} shapeRendering="crispEdges">
      <rect x={-quietZone} y={-quietZone} width={side} height={side} fill="#fff" />
      <path d={path} fill="#000" />
    </svg>
  )
}
