import type { CameraLabels } from '../../../../shared/code/Camera.tsx'
import { useT } from '../../../../shared/i18n.ts'
import '../translations.ts'

/** Returns the camera labels and status messages for QR scanners. */
export function useCameraLabels(): CameraLabels {
  const t = useT()
  return {
    name: t('mobile.carry.camera'),
    ASKING: t('mobile.carry.cameraAsking'),
    DENIED: t('mobile.carry.cameraDenied'),
    NONE: t('mobile.carry.cameraNone'),
    BUSY: t('mobile.carry.cameraBusy'),
  }
}
