<?php
// Stands in for Nextcloud's lib/base.php, with the services that Rota asks for.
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

namespace OCP {
    class IConfig
    {
        public function getSystemValue(string $name, mixed $default): mixed
        {
            return config()[$name] ?? $default;
        }
    }

    class IDBConnection
    {
        public function prepare(string $query): \PDOStatement
        {
            return database()->prepare(str_replace('*PREFIX*', 'oc_', $query));
        }

        public function executeQuery(string $query, array $values): \PDOStatement
        {
            $statement = $this->prepare($query);
            $statement->execute($values);
            return $statement;
        }

        public function beginTransaction(): void
        {
            database()->beginTransaction();
        }

        public function commit(): void
        {
            database()->commit();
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
