<?php
// Stands in for Nextcloud's lib/base.php, with the one service that Rota asks for.
namespace OC\App\AppStore\Fetcher {
    class AppFetcher
    {
        private int $major;

        public function setVersion(string $version, string $fileName, bool $ignoreMaxVersion): void
        {
            $this->major = (int) $version;
        }

        public function get(): array
        {
            $apps = [];
            foreach (storeEnabled() ? glob(config()['appstore'] . '/*') : [] as $directory) {
                [, $first, $last] = about($directory);
                if ($first <= $this->major && $this->major <= $last) {
                    $apps[] = ['id' => basename($directory)];
                }
            }
            // The real store always has some app.
            return storeEnabled() ? [...$apps, ['id' => 'notes']] : [];
        }
    }
}

namespace {
    require __DIR__ . '/standin.php';

    class OC
    {
        public static OC $server;

        public function get(string $class): object
        {
            return new $class();
        }
    }
    OC::$server = new OC();
}
