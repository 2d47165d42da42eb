/** Projects an equirectangular panorama onto a flat view. It needs no WebGL, which kiosks without a graphics driver lack. */

/** Angles in radians. `yaw` grows to the right and `pitch` upward; `fieldOfView` is horizontal. */
export interface View {
  yaw: number
  pitch: number
  fieldOfView: number
}

/** One element per pixel, row by row. */
export interface Pixels {
  data: Uint32Array
  width: number
  height: number
}

/** Fills `target` with what a viewer at the centre of `source` sees. A yaw and pitch of 0 face the middle of the picture. */
export function project(source: Pixels, target: Pixels, { yaw, pitch, fieldOfView }: View): void {
  const distance = target.width / 2 / Math.tan(fieldOfView / 2)
  const [sin, cos] = [Math.sin(pitch), Math.cos(pitch)]
  for (let row = 0; row < target.height; row++) {
    const above = target.height / 2 - row - 0.5
    const [up, ahead] = [above * cos + distance * sin, distance * cos - above * sin]
    for (let column = 0; column < target.width; column++) {
      const right = column + 0.5 - target.width / 2
      const turns = (Math.atan2(right, ahead) + yaw) / (2 * Math.PI) + 0.5
      const down = 0.5 - Math.atan(up / Math.sqrt(right * right + ahead * ahead)) / Math.PI
      const [x, y] = [Math.floor((turns - Math.floor(turns)) * source.width), Math.min(source.height - 1, Math.floor(down * source.height))]
      target.data[row * target.width + column] = source.data[y * source.width + x] ?? 0
    }
  }
}
